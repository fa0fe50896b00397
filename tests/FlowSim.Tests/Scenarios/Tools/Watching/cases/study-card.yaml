# With 0.1% of chunks, each strategy is compared with itself as the file has it.
format: 2
scenarios:
  - name: divergence
    question: How often do rolling or rejoining nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 3, execution: 4, verification: 4, access: 1 }
    processing: { load-state: 8s }
    seeds: 1..6
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }
      verifier-restarts: { before: 0s, after: 10s }

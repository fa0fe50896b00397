format: 2
scenarios:
  - name: tiny
    question: Which strategy keeps the mean execution pause below 1 s?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, verification: 3, access: 2 }
    processing: { load-state: 8s }
    network: { broadcast: direct }
    pipeline: { workload: { rate: 0.1 } }
    seeds: [3, 4, 5, 7, 8]
    upgrade-study:
      strategies: [hcu, protocol-version]
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }
    decides: [execution-paused]
    limits: [ { metric: execution-paused, max: 1 } ]

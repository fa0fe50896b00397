# Each halt is counted once, although two sources report it.
format: 2
scenarios:
  - name: tiny
    question: How often does a rare restore halt sealing?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
    processing: { load-state: 8s }
    pipeline: { workload: { rate: 0 } }
    seeds: 1..5
    upgrade-study:
      strategies: [hcu]
      rollout: { waves: 1, over: 20s, staged: 60s }
      change: { chunks-affected: 100% }
      restores: { every: 10h, backup-age: 1m }
      rare-cause: { event: restore, seeds-without: 1 }
      operators: { downtime: 2s, swap-delay: 2s }

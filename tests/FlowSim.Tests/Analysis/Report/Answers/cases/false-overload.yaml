format: 2
scenarios:
  - name: tiny
    question: Do restores matter?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }
    seeds: [100000001]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 20% }
      rollout: { over: 3m }
      restores: { every: 10m, backup-age: 1m..4m }

# Stratified sampling of an upgrade's rare halts; see docs/rare-causes.md. It takes about 3.5 CPU-minutes.
format: 2
scenarios:
  - name: halts
    question: How likely is a halt?
    profile: mainnet-2025
    nodes: { consensus: 8, collection: 2, execution: 6, verification: 5, access: 2 }
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }   # at 10 min, such frequent restores would stall sealing
    seeds: 1..70   # per stratum
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      rollout: { over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10% }
      rare-cause: unsafe-orderings

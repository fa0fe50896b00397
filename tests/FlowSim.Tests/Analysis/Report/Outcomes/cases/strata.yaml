# opens: Under hcu \(not in flow-go\), the total halt risk
# says: of 2 runs with a predicted loss of
# never: (diverged|halted) predicted
format: 2
scenarios:
  - name: strata
    question: How likely is a halt?
    profile: mainnet-2025
    nodes: { consensus: 8, collection: 2, execution: 6, verification: 5, access: 2 }
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }
    seeds: 1..2
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      rollout: { over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10% }
      rare-cause: unsafe-orderings

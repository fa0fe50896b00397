format: 2
scenarios:
  - name: clocks
    question: When does sealing halt?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0.1 }, switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..1
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 100% }
      rollout: { waves: 1, over: 1d }
      verifiers: by-operator
      verifier-restarts: { before: 5m, after: 5m }
      real-time: around-height

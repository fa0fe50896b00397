format: 2
scenarios:
  - name: early
    question: Which set is best?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 5, access: 1 }
    pipeline: { workload: { rate: 0.5 }, switches: { emergency-sealing: { role: consensus, count: 1 } } }
    seeds: 1..8
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1%, release: patch }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
    sets:
      - { name: two, upgrade-study: { early: { execution: 2 } } }
      - { name: four, upgrade-study: { early: { execution: 4 } } }

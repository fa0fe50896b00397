# Under the same bug, hcu seals incorrect results, and protocol-version does not.
format: 2
scenarios:
  - name: divergence
    question: How often do nodes diverge under stress?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 2, verification: 6, access: 2 }
    pipeline: { workload: { rate: 0.5 } }
    processing: { load-state: 8s }
    seeds: 1..15
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1%, bug: { chunks-affected: 2%, when: cold, memory: 20 } }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
    sets: [ { name: hcu+bug }, { name: protocol-version+bug, upgrade-study: { strategies: [protocol-version] } } ]

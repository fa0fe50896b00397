# A set's default figures do not depend on another set, which lengthens the window.
format: 2
scenarios:
  - &d
    name: divergence
    question: How often do nodes diverge under stress?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    processing: { load-state: 8s }
    seeds: 1..15
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: &waves { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
    sets:
      - { name: hcu }
  - <<: *d
    name: beside
    sets:
      - { name: hcu }
      - { name: slow-rolling, upgrade-study: { strategies: [rolling], rollout: { over: 5m } } }

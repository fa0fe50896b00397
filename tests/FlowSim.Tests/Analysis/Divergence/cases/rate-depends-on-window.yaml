# The default figures depend neither on the window nor on a slower set.
format: 2
scenarios:
  - &b
    name: alone
    question: The tutorial's step 6
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    processing: { load-state: 8s }
    seeds: 1..30
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: { roles: execution-and-verification, over: 90s }
      verifiers: by-operator
      drain: { window: 10s }
      restores: { every: 10m, backup-age: 2m }
    sets: [ { name: mine } ]
  - <<: *b
    name: beside-slow
    sets: [ { name: mine }, { name: other, upgrade-study: { rollout: { over: 5m } } } ]
  - <<: *b
    name: window
    divergence-window: 0s..10m

# The runs from which .ci/profile learns which code is hot. They differ from the benchmarks and the tour in their sizes
# and seeds, so that those measure what the profile gains on runs that it has not seen.
format: 2
scenarios:
  - name: consensus
    question: Which code runs in consensus, with and without timeouts?
    profile: mainnet-2026
    nodes: { consensus: 60, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 77..78
    duration: { views: 150 }
    faults: [ { crash: { role: consensus, count: 2 }, during: 60s.. } ]

  - name: all-roles
    question: Which code runs in an upgrade of all roles?
    profile: mainnet-2026
    nodes: { consensus: 12, collection: 12, execution: 12, verification: 12, access: 12 }
    pipeline: { clusters: 2 }
    seeds: [77]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: { roles: all, over: 2m, waves: 3 }
      verifiers: by-operator
      drain: { window: 10s }
      observe: 90s

  - name: restarts
    question: Which code runs while nodes restart, catch up and diverge?
    profile: mainnet-2026
    nodes: { consensus: 6, collection: 3, execution: 5, verification: 3, access: 3 }
    seeds: [77]
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 0.2% }
      rollout: { over: 4m }
      restarts: { every: 20m }
      verifier-restarts: { before: 5m, after: 5m }

  # .ci/profile simulates these runs beforehand, so the training reads them from the cache.
  - name: cached
    question: Which code reads and reports many runs?
    profile: mainnet-2026
    nodes: { consensus: 6, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 77..116
    duration: { views: 130 }
    sets:
      - { name: defaults }
      - { name: wider, flags: --cruise-ctl-max-view-duration=950ms }

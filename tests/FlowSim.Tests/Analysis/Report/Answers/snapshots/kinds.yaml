# One small study of each kind that has no other snapshot. kinds.txt has their Answers.
format: 2
scenarios:
  - name: what-if
    question: What happens if two execution nodes are offline for a minute?
    profile: mainnet-2026
    nodes: &roles { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: &light { clusters: 1, workload: { rate: 0.5 } }
    seeds: 1..2
    duration: 2m
    faults: [ { crash: { role: execution, count: 2 }, during: 20s..80s } ]

  - name: conditions
    question: Which outage does the chain survive?
    profile: mainnet-2026
    nodes: &consensus { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..2
    duration: 2m
    conditions:
      - { name: one, faults: [ { crash: { role: consensus, count: 1 }, during: 20s..50s } ] }
      - { name: two, faults: [ { crash: { role: consensus, count: 2 }, during: 20s..50s } ] }

  - name: environment
    question: How does finality latency depend on the offline nodes?
    profile: mainnet-2026
    nodes: { <<: *consensus, consensus: 7 }
    seeds: 1..3
    duration: 3m
    may-halt: true
    faults: [ { crash: { role: consensus, count: 1 }, during: 10s.. } ]
    sweep: { faults.crash.count: [0, 1, 2, 3] }
    decides: [wait-to-finality-p50]

  - name: upgrade
    question: How often do execution nodes diverge?
    profile: mainnet-2026
    nodes: *roles
    pipeline: *light
    seeds: 1..2
    decides: [diverged-run]
    upgrade-study: { strategies: [protocol-version, rolling], change: { chunks-affected: 50% }, rollout: { over: 1m } }

  - name: halt-risk
    question: How likely is a halt?
    profile: mainnet-2026
    nodes: *roles
    pipeline: { <<: *light, switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..2
    upgrade-study: { strategies: [hcu], rollout: { over: 1m }, halt-risk: by-critical-chunks }

  - name: rare-cause
    question: How likely is it that a restore makes a node diverge?
    profile: mainnet-2026
    nodes: *roles
    pipeline: *light
    processing: { load-state: 8s }
    seeds: 1..2
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 100% }
      rollout: { over: 1m }
      restores: { every: 10h, backup-age: 2m }
      rare-cause: { event: restore }

  - name: orderings
    question: Which limitations does a height-coordinated upgrade have?
    profile: mainnet-2026
    seeds: [1]
    upgrade-study: { strategies: [hcu], orderings: all }

  - name: grid
    question: What does a bug in the new image do?
    profile: mainnet-2026
    nodes: *roles
    pipeline: *light
    seeds: 1..2
    duration: 80s
    upgrade:
      images: [ &old { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
      operators: { downtime: 2s }
    grid:
      strategies:
        - name: sound
        - name: faulty
          upgrade: { images: [ *old, { name: new, version: 0.41.1, bugs: [ { name: bug, chance: 0.2 } ] } ] }
      cases:
        - name: executors
          upgrade: { rollouts: [ { image: new, of: { role: execution }, from: 2s, window: 20s } ] }

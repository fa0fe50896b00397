# The runs to which plan's estimate of the CPU time is fitted; those named check-* are left out of the fit.
# README.md has the method. 'decides' keeps a scenario with faults or mishaps from getting a control.
format: 2
scenarios:
  - name: consensus-16
    question: What do these runs cost?
    profile: mainnet-2026
    nodes: { consensus: 16, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..1
    duration: { views: 30000 }

  - name: consensus-100
    question: What do these runs cost?
    profile: mainnet-2026
    nodes: &hundred { consensus: 100, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..1
    duration: { views: 6000 }

  - name: offline-100
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: *hundred
    seeds: 1..1
    duration: { views: 2000 }
    faults: [ { crash: { role: consensus, count: 10 }, during: 0s.. } ]

  - name: healthy-16
    question: What do these runs cost?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 5, verification: 4, access: 1 }
    seeds: 1..3
    duration: { time: 30m }

  - name: upgrade-16
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 5, verification: 4, access: 1 }
    seeds: 1..8
    pipeline: &light { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: &quick { load-state: 8s }
    upgrade-study: &upgrade
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: { roles: all, over: 3m, waves: 4, across: epoch-switchover }
      verifiers: by-operator
      drain: { window: 1m }
      restores: { every: 10m, backup-age: 2m }

  - name: busy-16
    question: What do these runs cost?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 5, verification: 4, access: 1 }
    seeds: 1..3
    duration: { time: 10m }
    pipeline: { workload: { rate: 50 } }

  - name: healthy-38
    question: What do these runs cost?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, execution: 7, verification: 19, access: 2 }
    seeds: 1..2
    duration: { time: 30m }

  - name: upgrade-38
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, execution: 7, verification: 19, access: 2 }
    seeds: 1..5
    pipeline: *light
    processing: *quick
    upgrade-study: *upgrade

  - name: two-days-38
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, execution: 7, verification: 19, access: 2 }
    seeds: 1..2
    pipeline: *light
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.001% }
      rollout: { waves: [25%, 40%, rest], over: 2d, across: epoch-switchover }

  - name: healthy-260
    question: What do these runs cost?
    profile: mainnet-2026
    seeds: 1..1
    duration: { time: 10m }

  - name: upgrade-260
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: mainnet-2026
    seeds: 1..1
    pipeline: *light
    processing: *quick
    upgrade-study: *upgrade

  - name: busy-260
    question: What do these runs cost?
    profile: mainnet-2026
    seeds: 1..1
    duration: { time: 4m }
    pipeline: { workload: { rate: 50 } }

  - name: healthy-520
    question: What do these runs cost?
    profile: hundreds-each
    seeds: 1..1
    duration: { time: 3m }

  - name: upgrade-520
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: hundreds-each
    seeds: 1..1
    pipeline: *light
    processing: *quick
    upgrade-study: *upgrade

  - name: few-voters-390
    question: What do these runs cost?
    profile: hundreds-each
    nodes: { consensus: 10, collection: 20, execution: 120, verification: 120, access: 120 }
    seeds: 1..1
    duration: { time: 4m }
    pipeline: { workload: { rate: 0.5 } }

  - name: many-voters-280
    question: What do these runs cost?
    profile: hundreds-each
    nodes: { consensus: 120, collection: 20, execution: 120, verification: 10, access: 10 }
    seeds: 1..1
    duration: { time: 3m }
    pipeline: { workload: { rate: 0.5 } }

  - name: upgrade-150
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: hundreds-each
    nodes: { consensus: 30, collection: 30, execution: 30, verification: 30, access: 30 }
    seeds: 1..1
    pipeline: *light
    processing: *quick
    upgrade-study: *upgrade

  - name: check-healthy-750
    question: What do these runs cost?
    profile: hundreds-each
    nodes: { consensus: 150, collection: 150, execution: 150, verification: 150, access: 150 }
    seeds: 1..1
    duration: { time: 2m }
    pipeline: { workload: { rate: 2 } }

  - name: check-upgrade-100
    question: What do these runs cost?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: { consensus: 25, collection: 12, execution: 18, verification: 25, access: 20 }
    seeds: 1..2
    pipeline: *light
    processing: *quick
    upgrade-study: *upgrade

# The workloads of tests/paired-benchmarks. Use only keys that 0.6.0 has, so that it can run them too.
# --instructions takes the values marked "shortened". An upgrade study cannot end before its upgrade does.
# 'decides' keeps a scenario with faults or mishaps from getting a control, which would double its runs.
format: 2
scenarios:
  - name: healthy
    question: What do 30 minutes of a small network cost?
    profile: mainnet-2026
    nodes: &small { consensus: 8, collection: 2, execution: 6, verification: 5, access: 2 }
    seeds: 1
    duration: { time: 30m }           # shortened: { time: 10m }
    pipeline: &load { workload: { rate: 0.5 } }

  - name: stall
    question: What do they cost if sealing stalls?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: *small
    seeds: 1
    duration: { time: 30m }           # shortened: { time: 10m }
    may-halt: true
    pipeline: &verified { <<: *load, switches: { required-construction-seal-approvals: 1 } }
    faults: &verifiers-offline [ { crash: { role: verification }, during: 60s.. } ]

  - name: stall-5h
    question: Does a stall that is ten times as long cost ten times as much?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: *small
    seeds: 1
    duration: { time: 5h }            # shortened: { time: 100m }
    may-halt: true
    pipeline: *verified
    faults: *verifiers-offline

  - name: offline
    question: How much memory do 40,000 views take while a node is offline?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: &five { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1
    duration: { views: 40000 }        # shortened: { views: 4000 }
    faults: &one-offline [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]

  - name: offline-long
    question: How much memory do 400,000 such views take?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: *five
    seeds: 1
    duration: { views: 400000 }       # shortened: { views: 40000 }
    faults: *one-offline

  - name: two-days
    question: What do two runs of a two-day upgrade cost on the reduced network?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: &reduced { consensus: 8, collection: 2, access: 2 }
    pipeline: &light { workload: { rate: 0.5 } }
    seeds: 1..2                       # shortened: 1..1
    upgrade-study: &two-days
      verifiers: like-execution
      strategies: [hcu]                 # under rolling, builds can halt at different times and then do unequal work
      change: { chunks-affected: 0.001% }
      rollout: { waves: [25%, 40%, rest], over: 2d, across: epoch-switchover }
      restarts: { every: 10d }
      restores: { every: 30d, backup-age: 1d }
      joiners: { share: 10%, on-old-image: 50% }

  - name: study
    question: What does a study of 20 such runs cost, with its reports?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: *reduced
    pipeline: *light
    seeds: 1..20                      # shortened: 1..4
    upgrade-study: *two-days

  - name: full-size
    question: What does a three-minute upgrade cost with all 260 nodes?
    decides: [view-time-p50]
    profile: mainnet-2026
    pipeline: *light
    processing: &quick { load-state: 8s }
    seeds: 1..1
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }

  - name: consensus
    question: What do 6,000 views of 94 consensus nodes cost?
    profile: mainnet-2026
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1
    duration: { views: 6000 }         # shortened: { views: 1000 }

  - name: tenth-offline
    question: What do 2,000 views cost with 10 of 100 consensus nodes offline?
    decides: [view-time-p50]
    profile: mainnet-2026
    nodes: { consensus: 100, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1
    duration: { views: 2000 }         # shortened: { views: 400 }
    faults: [ { crash: { role: consensus, count: 10 }, during: 0s.. } ]

  - name: hundreds-upgrade
    question: What does a three-minute upgrade cost with at least 100 nodes in every role?
    decides: [view-time-p50]
    profile: hundreds-each
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: *quick
    seeds: [1]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: { roles: all, over: 3m, waves: 4, across: epoch-switchover }
      verifiers: by-operator
      drain: { window: 1m }
      restores: { every: 10m, backup-age: 2m }

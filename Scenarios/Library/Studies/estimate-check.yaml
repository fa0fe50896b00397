# Not in flow-go: verification nodes stop at the height of an HCU (like-execution), except in 'verifiers-by-operator'.
#
# Twelve settings in which the estimate from the schedule is compared with 60 simulated upgrades. They were chosen before
# any was simulated; do not change them to improve the agreement. Result: docs/evidence.md.
#   flowsim run Scenarios/Library/Studies/estimate-check.yaml --details
#
# The CIs of 60 runs reveal only large errors, so ScheduleEstimateTests also compares the estimate with closed forms.
format: 2
scenarios:
  # Real durations, compressed. Slow views and few transactions keep the runs cheap.
  - name: frequent-restores
    question: &question How many execution nodes diverge?
    profile: mainnet-2026
    nodes: &seven { consensus: 4, collection: 1, execution: 7, verification: 4, access: 1 }
    network: &direct { broadcast: direct }
    pipeline: &idle { workload: { rate: 0.01 } }
    epoch: &slow { target-view-time: 2400ms }
    parameters: &patient { hotstuff-min-timeout: 3s, cruise-ctl-max-view-duration: 2700ms }
    processing: &quick { load-state: 8s }   # the estimate assumes that nodes are seldom offline
    seeds: 101..160
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.0055% }
      rollout: { over: 2d }
      restores: { every: 4d, backup-age: 1d }
      operators: &operators { downtime: 2m, swap-delay: 5m }

  - name: old-backups
    question: *question
    profile: mainnet-2026
    nodes: *seven
    network: *direct
    pipeline: *idle
    epoch: *slow
    parameters: *patient
    processing: *quick
    seeds: 201..260
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.002% }
      rollout: { over: 2d }
      restarts: { every: 10d }
      restores: { every: 20d, backup-age: 1d..5d }
      operators: *operators

  - name: staged-a-day
    question: *question
    profile: mainnet-2026
    nodes: *seven
    network: *direct
    pipeline: *idle
    epoch: *slow
    parameters: *patient
    seeds: 301..360
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.01% }
      rollout: { over: 2d, staged: 1d }
      restarts: { every: 5d }
      operators: *operators

  - name: joiners-new-image
    question: *question
    profile: mainnet-2026
    nodes: &with-joiners { consensus: 5, collection: 2, execution: 7, verification: 4, access: 2 }
    network: *direct
    pipeline: *idle
    epoch: *slow
    parameters: *patient
    seeds: 401..460
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.002% }
      rollout: { over: 1d }
      joiners: { share: 30%, on-old-image: 0% }
      operators: *operators

  - name: all-causes
    question: *question
    profile: mainnet-2026
    nodes: *with-joiners
    network: *direct
    pipeline: *idle
    epoch: *slow
    parameters: *patient
    processing: *quick
    seeds: 501..560
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.02% }
      rollout: { over: 12h, across: epoch-switchover, staged: 6h }
      restarts: { every: 4d }
      restores: { every: 5d, backup-age: 8h }
      joiners: { share: 10%, on-old-image: 50% }
      operators: *operators

  - name: busy-chain
    question: *question
    profile: mainnet-2026
    nodes: *seven
    network: *direct
    pipeline: { workload: { rate: 1.6 } }
    epoch: *slow
    parameters: *patient
    processing: *quick
    seeds: 601..660
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.001% }
      rollout: { waves: 1, over: 1d }
      restores: { every: 2d, backup-age: 1d }
      operators: *operators

  # Minutes, not compressed, at mainnet's view time.
  - name: every-chunk
    question: *question
    profile: mainnet-2026
    nodes: &five { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
    network: *direct
    processing: *quick
    pipeline: &light { workload: { rate: 0.5 } }
    seeds: 701..760
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 100% }
      rollout: { waves: 1, over: 1m }
      restores: { every: 10m, backup-age: 2m }

  - name: few-chunks
    question: *question
    profile: mainnet-2026
    nodes: *seven
    network: *direct
    processing: *quick
    pipeline: *light
    seeds: 801..860
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.3% }
      rollout: { over: 3m }
      restores: { every: 8m, backup-age: 1m..4m }

  - name: staged-minutes
    question: *question
    profile: mainnet-2026
    nodes: *five
    network: *direct
    pipeline: *light
    seeds: 901..960
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 2% }
      rollout: { waves: 2, over: 2m, staged: 90s }
      restarts: { every: 10m }

  - name: events-only
    question: *question
    profile: mainnet-2026
    nodes: *with-joiners
    network: *direct
    processing: *quick
    pipeline: *light
    seeds: 1001..1060
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 1%, difference: events }
      rollout: { waves: 1, over: 1m }
      restores: { every: 20m, backup-age: 2m }
      joiners: { share: 10%, on-old-image: 30% }

  - name: verifiers-by-operator
    question: *question
    profile: mainnet-2026
    nodes: *seven
    network: *direct
    processing: *quick
    pipeline: *light
    seeds: 1101..1160
    upgrade-study:
      strategies: [hcu]
      verifiers: by-operator
      verifier-restarts: { before: 10s, after: 0s }
      change: { chunks-affected: 1% }
      rollout: { waves: 1, over: 2m, staged: 1m }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 3m }

  - name: slow-operators
    question: *question
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 10, verification: 3, access: 1 }
    network: *direct
    processing: *quick
    pipeline: *light
    seeds: 1201..1260
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 5% }
      rollout: { waves: 1, over: 3m }
      restores: { every: 10m, backup-age: 3m }
      operators: { downtime: 20s, swap-delay: 90s }

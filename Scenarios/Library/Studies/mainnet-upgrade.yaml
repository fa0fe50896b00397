# An upgrade of mainnet at real durations: a two-day rollout across an epoch switchover. FlowSim compresses operator
# time and reports in real time; see docs/divergence-study.md. No operator rates are published: all are assumptions.
#   flowsim run Scenarios/Library/Studies/mainnet-upgrade.yaml
format: 2
scenarios:
  - name: mainnet-upgrade
    question: How often do nodes diverge in a two-day upgrade of mainnet?
    profile: mainnet-2026
    pipeline: { workload: { rate: 1.6 } }   # the profile's rate; the number of affected chunks grows with it
    seeds: 1..10
    upgrade-study:
      strategies: [hcu, protocol-version, rolling]
      change: { chunks-affected: 0.001% }   # about two affected chunks a day
      rollout: { waves: [25%, 40%, rest], over: 2d, across: epoch-switchover }
      restarts: { every: 10d }
      restores: { every: 30d, backup-age: 1d }
      joiners: { share: 5%, on-old-image: 50% }
      operators: { downtime: 2m, swap-delay: 5m }

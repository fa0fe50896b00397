# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution'); one
# set adds a 'max-version'.
#
# An upgrade of mainnet at real durations: a two-day rollout across an epoch switchover. FlowSim compresses operator
# time and reports in real time; see docs/time-compression.md. No operator rates are published: all are assumptions.
#   flowsim run Scenarios/Library/Studies/mainnet-upgrade.yaml --scenario two-days
format: 2
scenarios:
  # Mainnet's execution and verification nodes, and few of the other roles; reduced-network.yaml validates this.
  - &two-days
    name: two-days
    question: Under which strategy do the fewest execution nodes diverge in a two-day upgrade of mainnet?
    profile: mainnet-2026
    nodes: &reduced { consensus: 8, collection: 2, access: 2 }
    seeds: 1..150
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: &change { chunks-affected: 0.001% }   # about two affected chunks a day
      rollout: &rollout { waves: [25%, 40%, rest], over: 2d, across: epoch-switchover }
      restarts: &restarts { every: 10d }
      restores: &restores { every: 30d, backup-age: 1d }
      joiners: &joiners { share: 5%, on-old-image: 50% }
      operators: &operators { downtime: 2m, swap-delay: 5m }
    sets:
      - { name: hcu }
      - { name: hcu-max-version, upgrade-study: { max-version: true } }
      - { name: protocol-version, upgrade-study: { strategies: [protocol-version] } }
      - &rolling { name: rolling, upgrade-study: { strategies: [rolling] } }

  # The two sets under which a node can diverge, with the seeds of two-days-by-operator.yaml.
  # See docs/findings/rejoining.md.
  - { <<: *two-days, name: hcu-or-rolling, seeds: 1..60, sets: [ { name: hcu }, *rolling ] }

  # The same upgrade under hcu, stratified by the execution nodes that a schedule puts at risk; see docs/rare-causes.md.
  - name: two-days-halts
    question: How likely is a halt in a two-day height-coordinated upgrade of mainnet?
    profile: mainnet-2026
    nodes: *reduced
    seeds: 1..30
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      joiners: *joiners
      operators: *operators
      rare-cause: unsafe-orderings

  # All 260 nodes, for what depends on the other roles: quorum loss and DKG failure.
  - name: mainnet-upgrade
    question: How often do nodes diverge in a two-day upgrade of mainnet?
    profile: mainnet-2026
    seeds: 1..3
    upgrade-study:
      strategies: [hcu, protocol-version, rolling]
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      joiners: *joiners
      operators: *operators

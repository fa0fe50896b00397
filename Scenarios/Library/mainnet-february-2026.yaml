# Mainnet, 2026-02-23: ahead of a height-coordinated upgrade, one of five execution nodes ran the new version and one
# verification node an older one. Consensus nodes saw two conflicting seals and exited. It took 240 min to align the
# versions and resume (status.flow.com/incidents/d2rdc04vx65w; agenda of 2026-02-27). The details of the repair and
# all times here are assumptions, and none is fitted to the 240 min.
#
# Expected:
#  - Leaders exit one by one until more than a third, four of ten, are gone. No further leader builds a block, so the
#    others stay up.
#  - Finalization is down for about 80 min: 5 min to alert, 30 min to diagnose (median; 10 % take over 84 min), 40 min
#    to align versions, and about 5 min to restart consensus nodes. Sealing resumes a minute or two later, when
#    approvals are requested again. Reaching 240 min takes a diagnosis far in the tail of these assumptions.
#  - The order matters. If verifiers verify again while the diverged execution node still has its results, they approve
#    them again and cause another fork. So verification nodes follow 20 min after the execution node, and consensus
#    nodes 20 min after those.
#  - All consensus nodes must restart, which the step that clears the fork evidence does: those that did not exit still
#    hold both seals in memory and exit as soon as blocks resume.
#  - If 40 % of the operators are not on call, mismatched versions often stay in place and the network halts again.
#
# Scale: 10 consensus nodes, one cluster, 12 verification nodes; the versions differ on every chunk. That share was
# chosen after the fact, so that the halt needs both nodes. About half of all seeds halt, including these three.
format: 2
scenarios:
  - name: mainnet-halt
    question: How long is finalization down if operators align versions and clear the fork evidence?
    profile: mainnet-2025
    nodes: &nodes { consensus: 10, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline
      clusters: 1
      workload: { rate: 0.5 }
      switches: { ledger: service, fork-rule: pre-fix }
    epoch: &epoch { views: 40000, target-view-time: 800ms }
    upgrade:
      images: &images
        - &old { name: old, version: 0.41.0 }
        - &new { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
        - { name: older, version: 0.40.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      initial: &initial
        - &early { image: new, of: { nodes: [execution-004] } }
        - { image: older, of: { nodes: [verification-007] } }
      specified: &specified [ { image: new, from-height: 100000 } ]
      recovery: &recovery
        - when: no-final-block
          steps:
            - { act: install, image: old }
            - { act: roll-back }
            - { act: verify-again, after: 20m }
            - { act: clear-fork-evidence, after: 40m }
    seeds: 1..3
    duration: { time: 3h }
    divergence-window: 0s..175m
    sets: [ { name: base } ]
    expect:
      - { metric: execution-forks, min: 1 }
      - { metric: noticed-incidents, min: 1 }
      - { metric: finality-lost, min: 2200, max: 14000 }
      - { metric: incorrect-seal, max: 0 }
  - name: mainnet-halt-asleep
    question: How long is finalization down if 40 % of the operators are not on call?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: *images
      initial: *initial
      specified: *specified
      recovery: *recovery
      operators: { asleep: 40% }
    seeds: 1..3
    duration: { time: 3h }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: noticed-incidents, min: 1 }
      - { metric: finality-lost, min: 2200 }
  # flow-go pull request 8470: a result needs two receipts to count as a conflict.
  - name: after-the-fix
    question: Do the same versions halt the network under today's rule for conflicting seals?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: { <<: *pipeline, switches: { ledger: service, fork-rule: post-fix } }
    epoch: *epoch
    upgrade: { images: *images, initial: *initial, specified: *specified }
    seeds: 1..3
    duration: { time: 10m }
    divergence-window: 0s..8m
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-executors, min: 1, max: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: sealing-lost, max: 0 }
      - { metric: incorrect-seal, max: 0 }
  # The control: all verifiers reject the early node's results.
  - &control
    name: early-node-alone
    question: Does the early execution node halt the network without the outdated verifier?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade: { images: [ *old, *new ], initial: [ *early ], specified: *specified }
    seeds: 1..3
    duration: { time: 6m }
    divergence-window: 0s..5m
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-executors, min: 1, max: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: finality-lost, max: 0 }
  # Another mechanism, which the post-mortem does not report: correct verifiers approve the unchanged blocks that the
  # early node executes on its diverged state.
  - <<: *control
    name: early-node-small-change
    question: Does it halt the network alone if the release changes only 2 % of chunks?
    upgrade:
      images:
        - *old
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.02 } ] }
      initial: [ *early ]
      specified: *specified
    may-halt: true
    expect:
      - { metric: execution-forks, min: 1 }

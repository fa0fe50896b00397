# Upgrades by spork: all nodes stop at a set time, and the network restarts from one root block on one image. Expected:
#  - spork-disciplined: finalization stalls until the fifth of seven consensus nodes is back and restores the quorum.
#    The fifth of seven swaps (lognormal, median 40 s, sigma 0.5) completes after 48 s (median; p1 28 s, p99 81 s), plus
#    20 s of preparation. Leaders that are still offline add up to 20 s. The first 10 s do not count, so the downtime is
#    38 to 111 s. Sealing follows a few blocks later. No node runs the wrong rules.
#  - spork-one-wrong: an execution node returns on the old image. It diverges at the first block after the root and
#    exits on its check against the seals. Other nodes are unaffected.
#  - spork-too-few: three of seven consensus nodes never return. Four are not a quorum, so the network stays down.
#  - spork-refused-backup: an execution node is restored from a pre-spork backup. That database is of another chain, so
#    the node bootstraps from the root again, without harm.
#
# Published mainnet sporks had downtimes of 150 min (2023-11-08), 19 h 23 min (2024-09-04), 3 h 48 min (2024-09-25), 4 h
# for consensus and 7 h 50 min for transactions (2025-10-22), and 15 h (2025-12-29); 30 min are planned. That time goes
# to operators, decisions and the migration of several hundred GB of state. The model does not predict it: 'preparation'
# and 'swap-delay' are assumptions, and short ones. It shows only that the downtime is set by the slowest member of the
# quorum, and that each returning node's image determines its results.
#
# Scale: 7 consensus nodes, one cluster of 4, 5 execution nodes. State is held by a ledger service.
format: 2
scenarios:
  - name: spork-disciplined
    question: How much downtime does a spork cause if all operators follow the plan?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &protocol { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: &spork { name: spork, image: new, at: 40s, preparation: 20s }
      operators: &operators { downtime: 10s, swap-delay: { lognormal: { median: 40s, sigma: 0.5 } } }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: joined-late-upgraded-starts, min: 31, max: 31 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: split-execution-forks, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: missing-approvals, max: 0 }
      - { metric: consensus-quorum-losses, min: 1, max: 1 }
      - { metric: finality-lost, min: 38, max: 111 }
      - { metric: sealing-lost, min: 38, max: 150 }
  - name: spork-one-wrong
    question: What happens to an execution node that returns from a spork on the old image?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *protocol
    upgrade:
      images: *images
      strategy: *spork
      mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 65s, image: old } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: joined-late-outdated-starts, min: 1 }
      - { metric: joined-late-outdated-manifest, min: 1 }
      - { metric: joined-late-upgraded-exposed, max: 0 }
      - { metric: lone-execution-forks, min: 1 }
      - { metric: split-execution-forks, max: 0 }
      - { metric: diverged-executors, min: 1, max: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, min: 38, max: 111 }
  - name: spork-too-few
    question: What happens if three of seven consensus nodes never return from a spork?
    may-halt: true
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *protocol
    upgrade:
      images: *images
      strategy: *spork
      operators: *operators
    faults:
      - { crash: { role: consensus, count: 3 }, during: 41s.. }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: joined-late-upgraded-starts, min: 28, max: 28 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: consensus-quorum-losses, min: 1, max: 1 }
      - { metric: finality-lost, min: 185 }
      - { metric: sealing-lost, min: 185 }
  - name: spork-refused-backup
    question: What happens to a node that is restored from a pre-spork backup?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: *epoch
    protocol: *protocol
    upgrade:
      images: *images
      strategy: *spork
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 180s, backup: 20s, image: new } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: joined-late-upgraded-starts, min: 32, max: 32 }
      - { metric: restored-backup-starts, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: finality-lost, min: 38, max: 111 }

# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# Activations during a fault, at an epoch switchover, after a late announcement, or postponed at the last moment.
# Expected, from flow-go's rules for protocol versions and epochs:
#  - stalled-announcement: verifiers are offline when the event is emitted. It is sealed within the safety threshold of
#    its activation view, so nodes reject it.
#  - stalled-boundary: a version boundary has no such rule and applies even if sealed late. All execution and
#    verification nodes used the old rules past it, so incorrect results are sealed undetected. Sealing halts when the
#    verifiers upgrade.
#  - partition-at-activation: neither side finalizes a block across the activation. The event was finalized before the
#    partition, so both sides agree on it.
#  - at-epoch-change: the activation is the first view of an epoch. Two nodes that join on the old image exit, and the
#    others continue.
#  - in-fallback: sealing stalls until epoch fallback mode starts. The pending event is too late when it is sealed; a
#    second one, sent after sealing resumes, is accepted.
#  - cleanup-too-soon: right after activation all nodes get an image without the old rules. A node restored from before
#    the activation cannot execute the old blocks and exits instead of diverging. Finalization pauses while the seven
#    consensus nodes restart.
#  - postponed-in-time, postponed-late: the activation is moved from view 120 to 200, by an event sealed long before or
#    just before it. In time, it is only a delay. Late, forks without the event could still activate at 120, but a chain
#    that finalizes normally has none.
#  - snapshots-of-old-servers: a new node needs a snapshot after half of the access nodes exited as outdated, and gets
#    it from another. The activation must follow the DKG here: consensus nodes post DKG messages through access nodes
#    and may not find a live one within these 72 s phases (40 min on mainnet).
format: 2
scenarios:
  - name: stalled-announcement
    question: What happens to a protocol version that is announced while sealing is stalled?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 30s, protocol-version: { version: 3, view: 120 } } ]
    upgrade:
      images: &both-rules
        - &new
          name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
      specified: &as-accepted [ { image: new, from-protocol-version: 3 } ]
      operators: &operators { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    faults: &no-verifiers [ { crash: { role: verification }, during: 25s..120s } ]
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: late-announcements, min: 1, max: 1 }
      - { metric: upgrades-passed, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: stalled-boundary
    question: What happens to a version boundary that is announced while sealing is stalled?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 30s, version-boundary: { height: 100, version: 0.42.0 } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      operators: *operators
    faults: *no-verifiers
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: late-announcements, min: 1 }
      - { metric: unnoticed-wrong-seals, min: 1 }
      - { metric: diverged-executors, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: partition-at-activation
    question: Do the two sides disagree if the committee is partitioned across the activation?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 30s, protocol-version: { version: 3, view: 90 } } ]
    upgrade:
      images: *both-rules
      strategy: { name: protocol-version }
      operators: *operators
    faults:
      - partition: [ { nodes: [consensus-001, consensus-002, consensus-003] }, rest ]
        during: 55s..85s
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: replicas-left-behind, max: 0 }
      - { metric: followers-stopped, max: 0 }
      - { metric: finality-lost, min: 15, max: 60 }
  - name: at-epoch-change
    question: Which nodes exit if the activation is an epoch's first view and two nodes join on the old image?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: &short { views: 300, target-view-time: 800ms }
    protocol:
      staking-views: 170
      dkg-phase-views: 25
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: [ { of: &joiners { nodes: [execution-005, consensus-007] }, joins: 1 } ]
      governance: [ { at: 144s, protocol-version: { version: 3, view: 301 } } ]
    upgrade:
      images: &versions [ *new, { name: old, version: 0.41.0, protocol-versions: [0, 2] } ]
      strategy: { name: protocol-version }
      initial: [ { image: old, of: *joiners } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 330s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: outdated-stops, min: 2 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: in-fallback
    question: Can a protocol version still activate if a sealing stall triggers epoch fallback mode?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *short
    protocol:
      staking-views: 170
      dkg-phase-views: 25
      safety-threshold: 30
      extension-views: 100
      governance:
        - { at: 110s, protocol-version: { version: 3, view: 300 } }
        - { at: 300s, protocol-version: { version: 3, view: 450 } }
    upgrade:
      images: *both-rules
      strategy: { name: protocol-version }
      specified: *as-accepted
      operators: *operators
    faults: [ { crash: { role: verification }, during: 100s..260s } ]
    seeds: 1..3
    duration: { time: 420s }
    sets: [ { name: base } ]
    expect:
      - { metric: fallback-time, min: 60 }
      - { metric: late-announcements, min: 1, max: 1 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }
  - name: cleanup-too-soon
    question: What happens to a node restored from before the activation if its image lacks the old rules?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: *epoch
    protocol: &version-120
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 120 } } ]
    upgrade:
      images:
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: &from-3 [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: cleanup, version: 0.43.0, protocol-versions: [3, 3], behaviours: *from-3 }
      strategy: { name: protocol-version }
      # Waiting for each node to catch up would take the rollouts past the restore.
      rollouts:
        - { image: cleanup, of: { role: consensus }, from: 110s, window: 30s, max-offline: 15%, wait-for: started }
        - { image: cleanup, of: { role: collection }, from: 110s, window: 30s, max-offline: 34%, wait-for: started }
        - { image: cleanup, of: { role: execution }, from: 110s, window: 30s, max-offline: 34%, wait-for: started }
        - { image: cleanup, of: { role: verification }, from: 110s, window: 30s, max-offline: 34%, wait-for: started }
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 190s, backup: 60s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 280s }
    sets: [ { name: base } ]
    expect:
      - { metric: restored-backup-starts, min: 1 }
      - { metric: restored-backup-exposed, max: 0 }
      - { metric: outdated-stops, min: 1 }
      - { metric: finality-lost, max: 30 }
  - name: postponed-in-time
    question: What happens if the activation is postponed from view 120 to 200 a minute in advance?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 20s, protocol-version: { version: 3, view: 120 } }
        - { at: 40s, protocol-version: { version: 3, view: 200 } }
    upgrade: &one-late
      images: *versions
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [execution-005] } } ]
      specified: *as-accepted
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect: &delayed
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: replicas-left-behind, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: postponed-late
    question: What happens if the postponement is sealed just before view 120?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 20s, protocol-version: { version: 3, view: 120 } }
        - { at: 80s, protocol-version: { version: 3, view: 200 } }
    upgrade: *one-late
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect: *delayed
  - name: snapshots-of-old-servers
    question: Can a node join after half of the access nodes have exited as outdated?
    profile: mainnet-2025
    nodes: { consensus: 7, collection: 4, execution: 5, verification: 12, access: 6 }
    pipeline: *pipeline
    epoch: *short
    protocol:
      staking-views: 170
      dkg-phase-views: 25
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: [ { of: { nodes: [execution-005] }, joins: 1 } ]
      governance: [ { at: 20s, protocol-version: { version: 3, view: 260 } } ]
    upgrade:
      images: *versions
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [access-001, access-002, access-003] } } ]
      operators: { downtime: 10s, restart-after-failure: false }
    seeds: 1..3
    duration: { time: 440s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 3 }
      - { metric: joined-late-upgraded-starts, min: 1 }
      - { metric: joined-late-upgraded-exposed, max: 0 }
      - { metric: finality-lost, max: 0 }

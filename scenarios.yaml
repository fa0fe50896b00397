# What FlowSim answers today. `flowsim plan scenarios.yaml` lists the runs. Keys, units and defaults are in
# `flowsim schema`. The networks' parameters and their sources are in Scenarios/Profiles.
format: 2
scenarios:
  # A staged upgrade: three waves across an epoch switchover, under three strategies, with restarts, restores and
  # joiners. A small network runs enough seeds for rates. The keys are explained in docs/divergence-study.md.
  - name: staged-upgrade
    question: How often do rolling or rejoining nodes diverge?
    profile: mainnet-2025
    nodes: { consensus: 8, collection: 2, execution: 6, verification: 5, access: 2 }
    seeds: 1..20
    upgrade-study: &staged
      strategies: [hcu, protocol-version, rolling]
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }

  # The same study with mainnet's 409 nodes in five roles. One seed gives counts, not rates.
  - name: staged-upgrade-mainnet
    question: How many of mainnet's nodes diverge in the same upgrade?
    profile: mainnet-2025
    seeds: [1]
    upgrade-study: *staged

  # One factor: the target view time τ0. The flags are the same for both sets, and wide enough for either target:
  # a controller limited to mainnet's 910 ms could not slow down to 1,250 ms.
  - name: view-time
    question: Does the block-time controller hold the mean view time at τ0, at 1,250 ms as at 800 ms?
    profile: mainnet-2024
    nodes: &consensus-only { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    parameters:
      hotstuff-min-timeout: 2500ms
      cruise-ctl-min-view-duration: 125ms
      cruise-ctl-max-view-duration: 1600ms
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50]
    sets:
      - name: tau0-1250
        epoch: { target-view-time: 1250ms }
      - name: tau0-800
        epoch: { target-view-time: 800ms }
    expect:
      - { metric: mean-view-time, set: tau0-1250, min: 1.2375, max: 1.2625 }  # within 1 % of τ0
      - { metric: mean-view-time, set: tau0-800, min: 0.792, max: 0.808 }
      - { metric: epoch-end-error, min: -1, max: 1 }

  # One factor: the integral gain. flow-go ships 0.6, and its own regression test uses 0.06. The run starts 20 s
  # late, so that the recovery is visible.
  - name: integral-gain
    question: Does the shipped integral gain of 0.6 recover from 20 s of delay better than the 0.06 of flow-go's test?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: { views: 2000, target-view-time: 800ms, behind-schedule: 20s }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50]
    sets:
      - name: ki-shipped
        constants: { KI: 0.6 }
      - name: ki-test
        constants: { KI: 0.06 }
    expect:
      - { metric: epoch-end-error, min: -1, max: 1 }

  # One factor: the integral gain, with a tenth of the committee switched off. Every absent leader costs two views, which
  # the controller has to make good. The working group holds 10 % to be safe (2024-04-25).
  - name: tenth-offline
    question: Does the epoch still end on time if 10 % of the consensus nodes are off all the while?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    faults:
      - { crash: { role: consensus, share: 10% }, during: 0s.. }
    decides: [wait-to-finality-p50]
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
    expect:
      - { metric: epoch-end-error, min: -2.5, max: 2.5 }

  # The same for leaders that publish as late as they can without being timed out.
  - name: tenth-late
    question: Does the epoch still end on time if 10 % of the leaders publish as late as they can?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    liars:
      - { late-leader: { role: consensus, share: 10% } }
    decides: [wait-to-finality-p50]
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
    expect:
      - { metric: epoch-end-error, min: -2.5, max: 2.5 }

  # For 100 s Virginia, Frankfurt and the rest do not hear each other: no side has a quorum. Read recovery-time:
  # it is long if the controller oscillates, because the error then leaves ± 1 s again and again.
  - name: partition
    question: How long does the controller take to make good 100 s in which no view could end?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..12
    duration: { epochs: 1 }
    faults:
      - { partition: [ { region: us-east-1 }, { region: eu-central-1 }, rest ], during: 100s..200s }
    calm-from: 200s
    decides: [recovery-time]
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }

  # Seven nodes, as on testnet in 2024. Before August 2024 a leader's controller observed its own block when it was
  # built, not when it was published; with few nodes a leader follows itself often. Read target-view-duration: it is
  # what controllers have to aim at to hold 0.80 s.
  - name: seven-nodes
    question: How far below its own target does a small committee run if leaders observe their blocks too early?
    profile: testnet-2024
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [target-view-duration]
    sets:
      - name: at-publication
      - name: at-construction
        constants: { observe-own-block: at-construction }

  # All five roles at mainnet's proportions: 409 nodes, 5 transactions per second from clients to seals. The working
  # group projected that consensus finality falls by 36 % and a transaction's time to finality by 15 to 18 %.
  - name: all-roles
    question: How much of the shorter view time reaches a transaction?
    profile: mainnet-2025
    epoch: { views: 1000, target-view-time: 800ms }
    parameters: { cruise-ctl-min-view-duration: 125ms }
    seeds: 1..10
    duration: { views: 90 }
    warmup-views: 20
    decides: [tx-finality-p50]
    sets:
      - name: tau0-1250
        epoch: { target-view-time: 1250ms }
        hotstuff-min-timeout: 2500ms
        cruise-ctl-max-view-duration: 1600ms
      - name: tau0-800
    expect:
      - { metric: tx-unfinished, max: 0 }
      - { metric: execution-forks, max: 0 }
      - { metric: chunk-faults, max: 0 }

  # Epochs out of the chain: the next one is set up, gets its keys and its clusters' votes, and takes over, while a node in
  # ten of every role comes and another goes.
  - name: epoch-turnover
    question: Does a switchover cost finality or time when a tenth of the nodes of every role change?
    profile: mainnet-2025
    nodes: { consensus: 21, collection: 11, execution: 5, verification: 11, access: 6 }
    pipeline: { clusters: 2, workload: { rate: 2 } }
    epoch: { views: 750, target-view-time: 800ms }
    protocol:
      staking-views: 60
      dkg-phase-views: 150
      safety-threshold: 100
      extension-views: 600
      members:
        - { of: { role: consensus, count: 2 }, joins: 1 }
        - { of: { role: consensus, count: 2 }, leaves-after: 0 }
        - { of: { role: collection, count: 1 }, joins: 1 }
        - { of: { role: collection, count: 1 }, leaves-after: 0 }
        - { of: { role: execution, count: 1 }, joins: 1 }
        - { of: { role: execution, count: 1 }, leaves-after: 0 }
        - { of: { role: verification, count: 1 }, joins: 1 }
        - { of: { role: verification, count: 1 }, leaves-after: 0 }
        - { of: { role: access, count: 1 }, joins: 1 }
        - { of: { role: access, count: 1 }, leaves-after: 0 }
    seeds: 1..3
    duration: { views: 850 }
    warmup-views: 20
    sets:
      - name: base
    expect:
      - { metric: epoch-end-error, min: -1, max: 1 }
      - { metric: lost-views, max: 0 }
      - { metric: dkg-success, min: 1 }
      - { metric: joiners-late, max: 0 }

  # Upgrades. A height is announced at 60 % of an epoch and lies in the next one; an execution node with the old image
  # joins in between. Expected by the working group: if it has to remember beacons it passes the height and diverges;
  # a snapshot that carries the beacon stops it there, and a protocol version at its view. Library/upgrades-*.yaml has
  # the whole catalogue.
  - name: joiner-memory-only
    question: Does a node that joins after the announcement stop at the height if beacons are only remembered?
    profile: mainnet-2025
    nodes: &upgraded { consensus: 7, collection: 4, execution: 4, verification: 5, access: 2 }
    pipeline: &one-cluster { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &short { views: 300, target-view-time: 800ms }
    protocol: &announced
      staking-views: 170
      dkg-phase-views: 15
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: &joiner [ { of: { nodes: [execution-004] }, joins: 1 } ]
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 144s, version-boundary: { height: 350, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, knowledge: memory-only, verifiers: like-execution }
      releases: &out [ { image: new, at: 0s } ]
      operators: &prompt { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..2
    duration: { time: 340s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-joiners, min: 1, max: 1 }
      - { metric: joined-early-outdated-manifest, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }

  - name: joiner-snapshot
    question: Does it if snapshots carry the newest beacon?
    profile: mainnet-2025
    nodes: *upgraded
    pipeline: *one-cluster
    epoch: *short
    protocol: *announced
    upgrade:
      images: *images
      strategy: { name: hcu, knowledge: snapshot, verifiers: like-execution }
      releases: *out
      operators: *prompt
    seeds: 1..2
    duration: { time: 340s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-joiners, max: 0 }
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-exposed, max: 0 }
      - { metric: finality-lost, max: 0 }

  - name: joiner-protocol-version
    question: Does it if blocks say by which version they execute?
    profile: mainnet-2025
    nodes: *upgraded
    pipeline: *one-cluster
    epoch: *short
    protocol:
      staking-views: 170
      dkg-phase-views: 15
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: *joiner
      governance: [ { at: 144s, protocol-version: { version: 3, view: 350 } } ]
    upgrade:
      images: &versions
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [execution-004] } } ]
      operators: *prompt
    seeds: 1..2
    duration: { time: 340s }
    sets: [ { name: base } ]
    expect:
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-exposed, max: 0 }
      - { metric: outdated-stops, min: 1 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }

  # An execution node is put back to a state of before the height with the image of after it. Expected: it executes
  # sealed blocks otherwise, nobody hears of it, and its own check ends it.
  - name: restored-before-height
    question: Who notices an execution node that is restored from before the height with the new image?
    profile: mainnet-2025
    nodes: *upgraded
    pipeline: *one-cluster
    epoch: &long { views: 600, target-view-time: 800ms }
    protocol:
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images: *images
      strategy: { name: hcu, verifiers: like-execution }
      releases: *out
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 110s, backup: 40s, image: new } ]
      operators: *prompt
    seeds: 1..2
    duration: { time: 220s }
    sets: [ { name: base } ]
    expect:
      - { metric: restored-backup-manifest, min: 1, max: 1 }
      - { metric: catch-up-forks, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }

  # Every node changes in its own time before the version is active, at most a fifth of a role at once, but for two
  # consensus nodes. Expected: those end, and the network goes on.
  - name: rolling-with-laggards
    question: Does a rolling upgrade reach its protocol version if two consensus nodes of ten never change?
    profile: mainnet-2025
    nodes: { consensus: 10, collection: 6, execution: 4, verification: 5, access: 2 }
    pipeline: *one-cluster
    epoch: *long
    protocol:
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 160 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
      rollouts:
        - { image: new, of: { role: consensus, count: 8 }, from: 10s, window: 80s, max-offline: 20% }
        - { image: new, of: { role: collection }, from: 10s, window: 80s, max-offline: 20% }
        - { image: new, of: { role: execution }, from: 10s, window: 60s, max-offline: 25% }
        - { image: new, of: { role: verification }, from: 10s, window: 80s, max-offline: 20% }
        - { image: new, of: { role: access }, from: 10s, window: 80s, max-offline: 50% }
      operators: { downtime: 3s }
    seeds: 1..2
    duration: { time: 170s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 2 }
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 15 }

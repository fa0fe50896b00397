# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# Access nodes that execute scripts locally (flow-go's script-execution-mode) around a height-coordinated upgrade. Their
# version control derives the heights that their image supports from version beacons. One of three access nodes gets the
# new image early.
#
# Expected, from flow-go's version control:
#  - before-the-beacon: the node does not know the boundary yet and never recomputes its start height. It returns
#    incorrect results until the boundary, undetected.
#  - after-the-beacon: it knows the boundary and rejects scripts until then. With failover, execution nodes answer
#    instead.
#  - own-version-passed-over: the image lists its own version as a compatibility override, as flow-go v0.50.0 did. The
#    node ignores the boundary and returns incorrect results until then, although it knows the beacon.
#  - never-changed: the old image rejects scripts from the boundary onwards.
format: 2
scenarios:
  - name: before-the-beacon
    question: What does an access node return for scripts if it got the new image before the version beacon?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &local
      clusters: 1
      workload: { rate: 5, scripts: 0.8 }
      switches: { ledger: service, script-execution: local-only }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &at-120
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 40s, version-boundary: { height: 140, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: &hcu { name: hcu, verifiers: like-execution }
      releases: &out [ { image: new, at: 0s } ]
      rollouts: &others [ { image: new, of: { nodes: [access-001, access-002] }, from: 115s } ]
      mistakes: [ { act: swap, of: { nodes: [access-003] }, at: 10s, image: new } ]
      operators: &operators { downtime: 5s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: &seeds 1..3
    duration: &duration { time: 180s }
    sets: &sets [ { name: base } ]
    expect:
      - { metric: scripts-wrong, min: 50 }
  - name: after-the-beacon
    question: What does it return if it got the new image after the version beacon?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *local
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: *images
      strategy: *hcu
      releases: *out
      rollouts: *others
      mistakes: &late [ { act: swap, of: { nodes: [access-003] }, at: 70s, image: new } ]
      operators: *operators
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: scripts-wrong, max: 0 }
      - { metric: scripts-refused, min: 20 }
  - name: own-version-passed-over
    question: What does it return if its image ignores the boundary of its own version?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *local
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          behaviours: [ { name: metering, sensitivity: 1 } ]
          passes-over: [0.42.0]
      strategy: *hcu
      releases: *out
      rollouts: *others
      mistakes: *late
      operators: *operators
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: scripts-wrong, min: 50 }
  - name: after-the-beacon-failover
    question: What do clients get if rejected scripts fail over to execution nodes?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline:
      clusters: 1
      workload: { rate: 5, scripts: 0.8 }
      switches: { ledger: service, script-execution: failover }
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: *images
      strategy: *hcu
      releases: *out
      rollouts: *others
      mistakes: *late
      operators: *operators
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: scripts-wrong, max: 0 }

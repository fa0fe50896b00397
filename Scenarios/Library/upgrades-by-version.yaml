# Upgrades by protocol state version: which nodes must upgrade, and what happens to the others. The cases are from the
# Benchnet tests before the first such upgrade (flow-go issue 6849) and flow-go's integration test
# (protocol_version_upgrade_test.go). Expected:
#  - laggards-*: two of ten consensus nodes that never upgrade exit at activation, and the network stays live. With four
#    of ten, the quorum is lost and finalization halts.
#  - unknown-version: every node exits at activation.
#  - activation-too-near: the event is rejected because its view is within the safety threshold; a retry with more
#    notice works. The scenario states the specified rules itself, so that the rejected event does not count as an
#    upgrade.
#  - benchnet-a: two new execution nodes and one old; the old one exits and sealing continues. benchnet-b: the same with
#    two of ten consensus nodes. benchnet-c: with one of six collection nodes and one of six verification nodes.
# An outdated node exits again after each restart, so it counts several times in outdated-stops.
#
# Scale: 10 consensus nodes, one cluster of 6, 3 execution and 6 verification nodes; a safety threshold of 20 views
# instead of 1,000, as activation is 80 s after the event instead of days. The old image does not support version 3.
format: 2
scenarios:
  - name: laggards-fifth
    question: Does the network stay live if two of ten consensus nodes never upgrade?
    profile: mainnet-2025
    nodes: &nodes { consensus: 10, collection: 6, execution: 3, verification: 6, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 600, target-view-time: 800ms }
    protocol: &at-120
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 120 } } ]
    upgrade:
      images: &images
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
      initial: &in-time
        - { image: new, of: { nodes: [consensus-001, consensus-002, consensus-003, consensus-004, consensus-005,
            consensus-006, consensus-007] } }
        - { image: new, of: { role: collection } }
        - { image: new, of: { role: execution } }
        - { image: new, of: { role: verification } }
        - { image: new, of: { role: access } }
      rollouts: [ { image: new, of: { nodes: [consensus-008] }, from: 20s } ]
      operators: &operators { downtime: 10s }
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 2 }
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: finality-lost, max: 15 }
      - { metric: upgrades-passed, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
  - name: laggards-two-fifths
    question: Does the network stay live if four of ten consensus nodes never upgrade?
    may-halt: true
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: *images
      strategy: { name: protocol-version }
      initial: &six
        - { image: new, of: { nodes: [consensus-001, consensus-002, consensus-003, consensus-004, consensus-005] } }
        - { image: new, of: { role: collection } }
        - { image: new, of: { role: execution } }
        - { image: new, of: { role: verification } }
        - { image: new, of: { role: access } }
      rollouts: [ { image: new, of: { nodes: [consensus-006] }, from: 20s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 4 }
      - { metric: consensus-quorum-losses, min: 1 }
      - { metric: finality-lost, min: 35 }
      - { metric: lone-execution-forks, max: 0 }
  - name: unknown-version
    question: What happens when a protocol version activates that no node supports?
    may-halt: true
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: [ { name: old, version: 0.41.0, protocol-versions: [0, 2] } ]
      strategy: { name: protocol-version }
      operators: *operators
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 20 }
      - { metric: consensus-quorum-losses, min: 1 }
      - { metric: finality-lost, min: 35 }
      - { metric: upgrades-passed, max: 0 }
  - name: activation-too-near
    question: What happens if the activation view is within the safety threshold, and does a retry work?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 20s, protocol-version: { version: 3, view: 45 } }
        - { at: 60s, protocol-version: { version: 3, view: 140 } }
    upgrade:
      images: &by-default
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
      strategy: { name: protocol-version }
      specified: [ { image: new, from-protocol-version: 3 } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: late-announcements, min: 1, max: 1 }
      - { metric: outdated-stops, max: 0 }
      - { metric: finality-lost, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
  - name: benchnet-a
    question: Does sealing continue if one of three execution nodes is outdated?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: *by-default
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [execution-002] } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect: &goes-on
      - { metric: outdated-stops, min: 1 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, max: 5 }
      - { metric: execution-lost, max: 0 }
      - { metric: execution-forks, max: 0 }
      - { metric: exposed-restarts, max: 0 }
  - name: benchnet-b
    question: Does the network stay live if two of ten consensus nodes are outdated?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: *by-default
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { role: consensus, count: 2 } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 2 }
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: finality-lost, max: 15 }
      - { metric: execution-forks, max: 0 }
      - { metric: exposed-restarts, max: 0 }
  - name: benchnet-c
    question: Does the network stay live with one of six collection nodes and one of six verifiers outdated?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images: *by-default
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [collection-003, verification-004] } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 2 }
      - { metric: cluster-quorum-losses, max: 0 }
      - { metric: missing-approvals, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, max: 5 }
      - { metric: exposed-restarts, max: 0 }

# A separate execution version besides the protocol version: which nodes must restart for an upgrade that changes only
# execution? flow-go has an unused field for it; with its single version, every node has to upgrade. Expected:
#  - one-version: the upgrade uses the protocol version. All 31 nodes restart in time or stop at activation.
#  - execution-version: only the 17 execution and verification nodes restart. That avoids 14 restarts, including all 7
#    consensus nodes.
#  - execution-version-late: four of five execution nodes are late. They stop at activation until they have the new
#    image; consensus is unaffected.
#
# Scale: as in upgrades-at-heights.yaml.
format: 2
scenarios:
  - name: one-version
    question: How many nodes restart for an execution upgrade if there is a single protocol version?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 2s, protocol-version: { version: 3, view: 160 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
      # Waiting for each node to catch up would take the rollouts past the activation.
      rollouts:
        - { image: new, of: { role: consensus }, from: 5s, window: 70s, max-offline: 15%, wait-for: started }
        - { image: new, of: { role: collection }, from: 5s, window: 70s, max-offline: 25%, wait-for: started }
        - { image: new, of: { role: access }, from: 5s, window: 70s, max-offline: 34%, wait-for: started }
        - { image: new, of: { role: execution }, from: 5s, window: 70s, max-offline: 20%, wait-for: started }
        - { image: new, of: { role: verification }, from: 5s, window: 70s, max-offline: 20%, wait-for: started }
      operators: &operators { downtime: 5s, swap-delay: 40s }
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: restarts, min: 31, max: 31 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: outdated-stops, max: 0 }
      - { metric: exposed-restarts, max: 0 }
  - name: execution-version
    question: How many nodes restart if execution has its own version?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: &execution-1
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 80s, execution-version: { version: 1, view: 160 } } ]
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          execution-versions: [0, 1]
          behaviours: [ { name: metering, sensitivity: 1, execution-version: 1 } ]
      strategy: { name: component-versions }
      # Waiting for each node to catch up would take the rollouts past the activation.
      rollouts:
        - { image: new, of: { role: execution }, from: 5s, window: 70s, max-offline: 20%, wait-for: started }
        - { image: new, of: { role: verification }, from: 5s, window: 70s, max-offline: 20%, wait-for: started }
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: restarts, min: 17, max: 17 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: outdated-stops, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: execution-version-late
    question: What happens if most execution nodes are late for the new execution version?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *execution-1
    upgrade:
      images: *images
      strategy: { name: component-versions }
      initial: [ { image: new, of: { nodes: [execution-005] } }, { image: new, of: { role: verification } } ]
      releases: [ { image: new, at: 100s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 4, max: 4 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: sealing-lost, min: 20, max: 60 }
      - { metric: finality-lost, max: 0 }

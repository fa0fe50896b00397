# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution'); with 'protocol-state',
# the chain keeps all version beacons.
#
# Later processing of data, the working group's third goal (2024-03-28): a new execution node or an indexer re-executes
# old blocks. Which share of the results is incorrect, and is that detected? The new rules affect every chunk and apply
# from the middle of the run.
#
# Expected with only the newest image (history-wrong): after a height-coordinated upgrade (HCU) or a spork, all blocks
# from before the change are incorrect. None are if images contain both rule sets and the block (protocol-version) or
# the image (compiled-height) selects one.
# Expected with all images and the version information on chain (history-wrong-told): after an HCU it depends on whether
# the chain keeps all version beacons; a snapshot has only the latest, which says nothing about earlier blocks. After a
# spork, each block's chain identifies its version.
# The seals are correct, so comparing with them detects every incorrect result.
format: 2
scenarios:
  - name: history-at-height
    question: What share of past blocks re-executes incorrectly after a height-coordinated upgrade?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 4, verification: 6, access: 2 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &at-height
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 100, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: &out [ { image: new, at: 0s } ]
      operators: &operators { downtime: 5s, swap-delay: 10s }
    seeds: &seeds 1..3
    duration: &duration { time: 200s }
    sets: &sets [ { name: base } ]
    expect:
      - { metric: history-wrong, min: 0.3, max: 0.7 }
      - { metric: history-wrong-told, min: 0.3, max: 0.7 }
      - { metric: history-wrong-unseen, max: 0 }
  - name: history-at-height-all-beacons
    question: What share re-executes incorrectly if the protocol state keeps all version beacons?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-height
    upgrade:
      images: *images
      strategy: { name: hcu, verifiers: like-execution, knowledge: protocol-state }
      releases: *out
      operators: *operators
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: history-wrong, min: 0.3, max: 0.7 }
      - { metric: history-wrong-told, max: 0 }
  - name: history-by-version
    question: What share re-executes incorrectly after an upgrade by protocol version?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: &by-version
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 100 } } ]
    upgrade:
      images:
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: history-wrong, max: 0 }
      - { metric: history-wrong-told, max: 0 }
  - name: history-by-compiled-height
    question: What share re-executes incorrectly if the height is compiled into the image?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images:
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1, from-height: 100 } ] }
      strategy: { name: compiled-height }
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: history-wrong, max: 0 }
  - name: history-after-spork
    question: What share re-executes incorrectly after a spork?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images: *images
      strategy: { name: spork, image: new, at: 80s, preparation: 5s }
      operators: *operators
    seeds: *seeds
    duration: *duration
    sets: *sets
    expect:
      - { metric: history-wrong, min: 0.3 }
      - { metric: history-wrong-told, max: 0 }

# Upgrades that activate once enough consensus nodes signal readiness: each block states the version that its proposer
# supports. The working group discussed and deferred this (meeting of 2024-05-04); flow-go does not implement it.
# Expected:
#  - ready: all nodes upgrade within a minute. The version activates 21 views after six of seven consensus nodes have
#    signalled. No node stops or diverges.
#  - never-ready: two of seven consensus nodes never upgrade. 71 % are ready and 80 % are required, so nothing
#    activates.
#  - executors-not-asked: all consensus nodes are ready, but four of five execution nodes, which do not signal, are not.
#    They stop at activation, and sealing halts because a seal needs two receipts.
#
# Scale: as in upgrades-at-heights.yaml; a safety threshold of 20 views instead of 1,000.
format: 2
scenarios:
  - name: ready
    question: When does a version activate that waits for consensus nodes to signal readiness?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &protocol { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: &strategy { name: when-ready, share: 80%, within: 100 }
      initial:
        - { image: new, of: { role: collection } }
        - { image: new, of: { role: execution } }
        - { image: new, of: { role: verification } }
        - { image: new, of: { role: access } }
      rollouts: [ { image: new, of: { role: consensus }, from: 5s, window: 60s, max-offline: 15% } ]
      operators: &operators { downtime: 5s }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: outdated-stops, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: sealing-lost, max: 10 }
  - name: never-ready
    question: Does the version activate if two of seven consensus nodes never upgrade?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *protocol
    upgrade:
      images: *images
      strategy: *strategy
      initial:
        - { image: new, of: { nodes: [consensus-001, consensus-002, consensus-003, consensus-004, consensus-005] } }
        - { image: new, of: { role: execution } }
        - { image: new, of: { role: verification } }
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, max: 0 }
      - { metric: outdated-stops, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: executors-not-asked
    question: What happens if consensus nodes are ready and execution nodes are not?
    may-halt: true
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *protocol
    upgrade:
      images: *images
      strategy: *strategy
      initial:
        - { image: new, of: { role: consensus } }
        - { image: new, of: { role: collection } }
        - { image: new, of: { role: verification } }
        - { image: new, of: { role: access } }
        - { image: new, of: { nodes: [execution-001] } }
      operators: *operators
    seeds: 1..3
    duration: { time: 120s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 4 }
      - { metric: sealing-lost, min: 50 }
      - { metric: finality-lost, max: 0 }

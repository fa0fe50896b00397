# Upgrades at a height that is compiled into the image: nothing on chain announces it, and no node stops. flow-go's
# access nodes select system transactions from such a table; its execution does not. Expected:
#  - height-compiled-in: all nodes have the image before the height. No divergence and no pause.
#  - height-too-late: one of five execution nodes still runs the old image at the height. It diverges there and exits
#    within a minute, on its check against the seals.
#  - height-moved: the height is moved from 80 to 120 after two of five nodes got the image for 80. Their results
#    conflict with the other three, each side has two receipts, and consensus nodes that see both halt.
#
# Scale: as in upgrades-at-heights.yaml; the new rules affect every chunk.
format: 2
scenarios:
  - name: height-compiled-in
    question: How much downtime does an upgrade at a compiled-in height cause?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: at-80, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1, from-height: 80 } ] }
      strategy: { name: compiled-height }
      # Waiting for each node to catch up would take the rollouts past the height.
      rollouts:
        - { image: at-80, of: { role: execution }, from: 5s, window: 40s, max-offline: 20%, wait-for: started }
        - { image: at-80, of: { role: verification }, from: 5s, window: 40s, max-offline: 20%, wait-for: started }
      operators: &operators { downtime: 5s }
    seeds: 1..3
    duration: { time: 160s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: missing-approvals, max: 0 }
      - { metric: execution-lost, max: 0 }
      - { metric: sealing-lost, max: 5 }
  - name: height-too-late
    question: What happens to an execution node that gets the image too late?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: *images
      strategy: { name: compiled-height }
      initial:
        - { image: at-80, of: { nodes: [execution-001, execution-002, execution-003, execution-004] } }
        - { image: at-80, of: { role: verification } }
      operators: *operators
    seeds: 1..3
    duration: { time: 160s }
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-executors, min: 1, max: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, max: 5 }
  - name: height-moved
    question: What happens if the height is moved after some nodes got the image for the old height?
    may-halt: true
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images:
        - { name: at-80, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1, from-height: 80 } ] }
        - { name: at-120, version: 0.42.1, behaviours: [ { name: metering, sensitivity: 1, from-height: 120 } ] }
      strategy: { name: compiled-height }
      initial:
        - { image: at-120, of: { nodes: [execution-001, execution-002, execution-003] } }
        - { image: at-120, of: { nodes: [verification-001, verification-002, verification-003, verification-004,
            verification-005, verification-006, verification-007] } }
      operators: *operators
    seeds: 1..3
    duration: { time: 160s }
    sets: [ { name: base } ]
    expect:
      - { metric: split-execution-forks, min: 1 }
      - { metric: consensus-quorum-losses, min: 1 }
      - { metric: finality-lost, min: 30 }

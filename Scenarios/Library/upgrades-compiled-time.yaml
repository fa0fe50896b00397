# Rules that activate at a block timestamp that is compiled into the image, as for flow-go's EVM forks. Nothing on chain
# announces the time, and no node stops. Expected:
#  - time-compiled-in: all nodes have the image in time. One execution node is offline across the activation and one is
#    restored from a backup from before it. Both apply the old rules to the old blocks: no divergence.
#  - time-too-late: one of five execution nodes still runs the old image. It diverges at the first block with a later
#    timestamp and exits within a minute, on its check against the seals.
#
# Scale: as in upgrades-at-heights.yaml; the new rules affect every chunk.
format: 2
scenarios:
  - name: time-compiled-in
    question: Do nodes that catch up across a timestamp fork diverge?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    faults: [ { crash: { nodes: [execution-001] }, during: 60s..80s } ]
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: fork, version: 0.42.0, behaviours: [ { name: osaka, sensitivity: 1, from-time: 70s } ] }
      strategy: { name: compiled-time }
      # Waiting for each node to catch up would take the rollouts past the activation.
      rollouts:
        - { image: fork, of: { role: execution }, from: 5s, window: 35s, max-offline: 20%, wait-for: started }
        - { image: fork, of: { role: verification }, from: 5s, window: 35s, max-offline: 20%, wait-for: started }
      mistakes: [ { act: restore-backup, of: { nodes: [execution-002] }, at: 100s, backup: 58s } ]
      operators: &operators { downtime: 5s }
    seeds: 1..3
    duration: { time: 180s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: diverged-nodes, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: execution-lost, max: 0 }
  - name: time-too-late
    question: What happens to an execution node that lacks the image at the fork?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: *images
      strategy: { name: compiled-time }
      initial:
        - { image: fork, of: { nodes: [execution-001, execution-002, execution-003, execution-004] } }
        - { image: fork, of: { role: verification } }
      operators: *operators
    seeds: 1..3
    duration: { time: 160s }
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-executors, min: 1, max: 1 }
      - { metric: outdated-stops, max: 0 }
      - { metric: execution-forks, max: 0 }
      - { metric: finality-lost, max: 0 }

# Do more consensus nodes slow the network down? docs/findings/consensus.md quotes 94 and 200 nodes.
format: 2
scenarios:
  - name: nodes-50
    question: How fast are blocks with 50 consensus nodes?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { consensus: 50, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    seeds: &seeds 1..5
    duration: &duration { epochs: 1 }
    warmup-views: &warmup 100
    decides: [protocol-runtime]
    sets: &sets [ { name: shipped } ]

  - name: nodes-94
    question: How fast are they with 94, as on mainnet?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: *epoch
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    decides: [protocol-runtime]
    sets: *sets

  - name: nodes-200
    question: How fast are they with 200?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { consensus: 200, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: *epoch
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    decides: [protocol-runtime]
    sets: *sets

  - name: nodes-500
    question: How fast are they with 500?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { consensus: 500, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: *epoch
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    decides: [protocol-runtime]
    sets: *sets

format: 2
scenarios:
  - name: comparison
    question: Does a longer timeout help with a node offline?
    profile: mainnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 120, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [wait-to-finality-p99]
    sets: [ { name: shipped }, { name: longer, hotstuff-min-timeout: 2s } ]

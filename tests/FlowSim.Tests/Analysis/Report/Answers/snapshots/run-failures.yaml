format: 2
scenarios:
  - name: halt
    question: How fast is finality?
    profile: mainnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 100, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, count: 3 }, during: 30s.. } ]
    seeds: 1..5
    duration: { epochs: 1 }
    decides: [finality-p50]
    sets: [ { name: shipped } ]
    expect: [ { metric: block-rate, min: 1.2 } ]
  - name: map
    question: How many nodes can be offline before epochs end late?
    profile: mainnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 60, target-view-time: 800ms }
    seeds: 1..5
    duration: { epochs: 1 }
    sets: [ { name: shipped }, { name: longer, hotstuff-min-timeout: 2s } ]
    map:
      x: { name: offline, share: [0%, 15%, 45%], fault: { crash: { role: consensus }, during: 5s.. } }
      y: { name: timeout, sets: [shipped, longer] }
      outcome: { metric: epoch-end-error, within: 2s }

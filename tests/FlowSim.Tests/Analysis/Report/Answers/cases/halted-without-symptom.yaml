format: 2
scenarios:
  - name: stall
    question: Does a stall that ends by itself count as a halt?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.1 } }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..2
    duration: { time: 8m }
    decides: [halted]
    may-halt: true
    upgrade:
      images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ]
      operators: { downtime: 5s }
      rollouts: [ { image: new, of: { role: access }, from: 1m, window: 30s } ]
    faults: [ { crash: { role: consensus, count: 2 }, during: 100s..145s } ]
    divergence-window: 0s..140s

format: 2
scenarios:
  - name: sealed-late
    question: Are transactions lost while execution is slow for a while?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 4, execution: 2, verification: 5, access: 1 }
    epoch: { views: 10000, target-view-time: 800ms }
    pipeline: { workload: { rate: 2 } }
    faults: [ { slow-node: { factor: 20 }, of: { role: execution }, during: 60s..400s } ]
    duration: { time: 600s }
    warmup-views: 40
    seeds: 1

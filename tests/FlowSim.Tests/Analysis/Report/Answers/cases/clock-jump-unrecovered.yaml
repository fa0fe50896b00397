format: 2
scenarios:
  - name: forward
    question: What does a clock jump do to cruise control?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 3000, target-view-time: 800ms }
    faults: [ { clock-skew: 10m, of: { role: consensus }, during: 100s..200s } ]
    seeds: 1..3
    duration: 600s

format: 2
scenarios:
  - name: collection-outage
    question: What happens if all collection nodes stop for good?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 3, execution: 2, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 1 } }
    epoch: { views: 2000, target-view-time: 800ms }
    faults: [ { crash: { role: collection, share: 100% }, during: 200s.. } ]
    seeds: [2]
    duration: { time: 6m }
    sets: [ { name: shipped } ]

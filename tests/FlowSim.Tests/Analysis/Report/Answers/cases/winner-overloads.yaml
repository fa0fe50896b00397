format: 2
scenarios:
  - name: winner-overloads
    question: Which view time is best?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    epoch: { views: 5000, target-view-time: 800ms }
    seeds: 1..8
    duration: 150s
    decides: [wait-to-finality-p50]
    processing: { execute-block: 600ms }
    sets: [ { name: shipped }, { name: fast, epoch: { target-view-time: 400ms } } ]

format: 2
scenarios:
  - name: tiny
    question: What if a rollout takes too many consensus nodes down?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 1, execution: 3, verification: 4, access: 1 }
    seeds: 1
    duration: 800s
    may-halt: true
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    epoch: { views: 20000, target-view-time: 800ms }
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
      rollouts: [ { image: new, of: { role: consensus, count: 3 }, from: 60s } ]
      operators: { downtime: 10m }

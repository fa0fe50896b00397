format: 2
scenarios:
  - name: bare
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..2
    epoch: { views: 3000, target-view-time: 800ms }
    duration: 150s
    upgrade:
      images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ]
      operators: { downtime: 5s }
      rollouts: [ { image: new, of: { role: consensus }, from: 30s, window: 60s } ]

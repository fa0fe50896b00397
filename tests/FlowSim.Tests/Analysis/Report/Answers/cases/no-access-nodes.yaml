format: 2
scenarios:
  - name: no-access-nodes
    question: What do users see if all access nodes fail?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 2 }
    epoch: { views: 1000, target-view-time: 800ms }
    faults: [ { crash: { role: access }, during: 60s.. } ]
    seeds: 1..2
    duration: 600s

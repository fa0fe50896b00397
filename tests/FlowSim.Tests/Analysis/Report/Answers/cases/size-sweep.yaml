format: 2
scenarios:
  - name: scale
    question: How does finality latency scale with committee size?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    network: { broadcast: direct }
    seeds: 1..5
    duration: { views: 100 }
    decides: [wait-to-finality-p50]
    sweep: { consensus-nodes: [10, 20], hotstuff-min-timeout: [1045ms, 4s] }
    conditions:
      - { name: offline-10, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - { name: offline-20, faults: [ { crash: { role: consensus, share: 20% }, during: 0s.. } ] }

format: 2
scenarios:
  - name: tiny
    question: How far does the controller overshoot?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    seeds: 1..3
    duration: 3800s
    decides: [overshoot]
    faults:
      - { crash: { nodes: [consensus-001] }, during: 0s.. }
      - { crash: { nodes: [consensus-002] }, during: 20s..25s }

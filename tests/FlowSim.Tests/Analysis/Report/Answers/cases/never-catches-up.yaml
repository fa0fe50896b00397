format: 2
scenarios:
  - name: never-catches-up
    question: Does a slow node catch up after a long downtime?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 4, execution: 3, verification: 3, access: 1 }
    epoch: { views: 2000, target-view-time: 800ms }
    faults:
      - { crash: { nodes: [execution-001] }, during: 60s..360s }
      - { slow-node: { factor: 10 }, of: { nodes: [execution-001] }, during: 0s.. }
    seeds: 1
    duration: 900s

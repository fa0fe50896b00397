format: 2
scenarios:
  - name: fallback-set-is-best
    question: Which view time gives the fastest finality if the access node is offline for a minute?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.2 } }
    epoch: { views: 300 }
    protocol: { staking-views: 130, dkg-phase-views: 40, safety-threshold: 20, extension-views: 200 }
    faults: [ { crash: { role: access }, during: 45s..100s } ]
    seeds: 1..8
    duration: 260s
    decides: [wait-to-finality-p50]
    sets:
      - { name: shipped, epoch: { target-view-time: 800ms } }
      - { name: fast, epoch: { target-view-time: 400ms } }

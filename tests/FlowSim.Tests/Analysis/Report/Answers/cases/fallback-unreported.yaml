format: 2
scenarios:
  - name: fallback-unreported
    question: Is the next epoch committed if both access nodes fail during the DKG?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 2 }
    epoch: { views: 300, target-view-time: 800ms }
    protocol: { staking-views: 100, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }
    faults: [ { crash: { role: access }, during: 90s..215s } ]
    seeds: 1..2
    duration: 400s

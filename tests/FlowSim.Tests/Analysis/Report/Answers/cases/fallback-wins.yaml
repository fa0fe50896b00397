format: 2
scenarios:
  - name: rollout
    question: Which plan should the network follow?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.1 }, switches: { ledger: service } }
    epoch: { views: 260, target-view-time: 800ms }
    protocol: { staking-views: 30, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }
    seeds: 1..8
    duration: { views: 280 }
    decides: [wait-to-finality-p50:run]
    sets:
      - name: shipped
      - name: fast
        epoch: { target-view-time: 500ms }
        upgrade:
          images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
          operators: { downtime: 2s }
          rollouts: [ { image: new, of: { role: consensus, count: 5 }, from: 25s, window: 30s, max-offline: 15% } ]

format: 2
scenarios:
  - name: restarts
    question: Is it safe to upgrade the consensus nodes at this time?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.1 }, switches: { ledger: service } }
    epoch: { views: 260, target-view-time: 800ms }
    protocol: { staking-views: 30, dkg-phase-views: 40, safety-threshold: 30, extension-views: 200 }
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
      operators: { downtime: 3s }
    seeds: [1]
    duration: { time: 230s }
    sets:
      - name: one-in-dkg
        upgrade: { rollouts: [ { image: new, of: { role: consensus, count: 1 }, from: 40s, window: 50s, max-offline: 15% } ] }
      - name: six-in-dkg
        upgrade: { rollouts: [ { image: new, of: { role: consensus, count: 6 }, from: 40s, window: 50s, max-offline: 15% } ] }

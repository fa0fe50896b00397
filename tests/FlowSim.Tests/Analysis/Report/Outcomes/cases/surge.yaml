# opens: The block rate surged to 4\.\d times its target
# says: Epoch fallback mode ended at 4\.\d min
format: 2
scenarios:
  - name: surge
    question: What happens after a recovery from epoch fallback mode, if the contract keeps its old schedule?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 3, execution: 3, verification: 3, access: 1 }
    seeds: 1
    duration: 20m
    epoch: { views: 400, target-view-time: 800ms }
    state: { view: 1000, final-view: 1300, phase: fallback }
    protocol:
      staking-views: 50
      dkg-phase-views: 60
      safety-threshold: 50
      extension-views: 200
      governance: [ { at: 4m, recover: { keeps-schedule: true } } ]

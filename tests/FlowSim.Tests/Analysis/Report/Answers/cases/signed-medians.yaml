format: 2
scenarios:
  - name: tiny
    question: Does a lower integral gain end the epoch closer to its schedule?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 300, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [epoch-end-error]
    sets: [ { name: shipped }, { name: low-ki, constants: { KI: 0.06 } } ]

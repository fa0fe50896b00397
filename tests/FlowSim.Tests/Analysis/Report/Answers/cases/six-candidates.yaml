format: 2
scenarios:
  - name: tiny
    question: Which timeout and integral gain suit 500 ms views with 10% offline?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 300, target-view-time: 500ms }
    parameters: { cruise-ctl-max-view-duration: target-view-time + 110ms }
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..8
    duration: { epochs: 1 }
    sets: [ { name: today, epoch: { target-view-time: 800ms } } ]
    sweep: { hotstuff-min-timeout: [650ms, 745ms, 1045ms], KI: [0.06, 0.6] }
    decides: [wait-to-finality-p50, wait-to-finality-p99]

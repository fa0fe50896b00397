format: 2
scenarios:
  - name: tiny
    question: Does an epoch end on time with 10% of nodes offline?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 300, target-view-time: 500ms }
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..8
    duration: { epochs: 1 }
    sets: [ { name: ours, flags: --hotstuff-min-timeout=745ms --cruise-ctl-max-view-duration=610ms } ]

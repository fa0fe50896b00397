format: 2
scenarios:
  - name: late
    question: Can we go to 0.5 s views if 20% of the nodes are offline?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 500, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, share: 20% }, during: 0s.. } ]
    network: { broadcast: direct }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50]
    sets:
      - name: shipped
      - { name: half-second, epoch: { target-view-time: 500ms } }

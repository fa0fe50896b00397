# Which integral gain should the network use?
format: 2
scenarios:
  - name: gain-to-run
    question: Which integral gain gives the lowest finality latency under all conditions?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { consensus: 30, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 500, target-view-time: 800ms }
    sets: [ { name: shipped } ]
    sweep: { KI: [0.02, 0.06, 0.1, 0.2, 0.3] }
    conditions:
      - name: tenth-away
        faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    limits:
      - { metric: epoch-end-error, within: 1s, in: [calm] }
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    seeds: 1..40
    duration: { epochs: 1 }

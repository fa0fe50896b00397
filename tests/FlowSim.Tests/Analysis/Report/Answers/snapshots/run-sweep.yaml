format: 2
scenarios:
  - name: sweep
    question: Which view time gives the lowest latency while epochs end on time?
    profile: mainnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 100 }
    seeds: 1..8
    duration: { epochs: 1 }
    sweep: { target-view-time: [800ms, 600ms, 100ms] }
    conditions:
      - name: slow-node
        faults: [ { slow-node: { factor: 5 }, of: { role: consensus, count: 1 }, during: 0s.. } ]
    limits: [ { metric: epoch-end-error, within: 2s } ]
    decides: [wait-to-finality-p50]

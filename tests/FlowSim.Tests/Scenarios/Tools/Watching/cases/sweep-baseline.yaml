# A candidate of 650 ms is 20% better than the baseline, which stays 800 ms.
format: 2
scenarios:
  - name: views
    question: Which view time should the network run?
    profile: mainnet-2026
    nodes: { consensus: 16, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    seeds: 1..8
    duration: { time: 120s }
    sweep: { target-view-time: [600ms, 700ms, 800ms] }
    limits: [ { metric: schedule-drift, within: 0.1% } ]
    decides: [wait-to-finality-p50]

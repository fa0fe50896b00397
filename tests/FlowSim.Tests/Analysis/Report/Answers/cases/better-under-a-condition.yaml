format: 2
scenarios:
  - name: tiny
    question: Is a shorter timeout better?
    profile: mainnet-2025
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    outages: { of: { role: consensus }, every: 5m, for: 10ms }
    seeds: 1..10
    duration: { time: 120s }
    decides: [wait-to-finality-p99]
    conditions:
      - { name: away, faults: [ { crash: { role: consensus, count: 1 }, during: 0s..90s } ] }
    sets:
      - { name: today, hotstuff-min-timeout: 2s }
      - { name: short, hotstuff-min-timeout: 1100ms }

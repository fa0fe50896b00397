# opens: The scenario fails, as symptoms ≤ 0 was missed in 10 of 12 cases
format: 2
scenarios:
  - name: s
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 200, target-view-time: 800ms }
    duration: { time: 150s }
    seeds: 1..2
    faults: [ { crash: { role: consensus, count: 1 }, during: 20s.. } ]
    sweep: { faults.crash.count: [1,2,3], hotstuff-min-timeout: [1s, 2s, 5s, 40s] }
    expect:
      - { metric: symptoms, max: 0 }
      - { metric: lost-views, max: 30 }
      - { metric: wait-to-finality-p50, max: 3 }

format: 2
scenarios:
  - name: tiny
    question: Which strategy keeps execution pauses under 25 s?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
    network: { broadcast: direct }
    pipeline: { workload: { rate: 0.1 } }
    seeds: 1..6
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 100% }
      rollout: { waves: 2, over: 1m }
    decides: [execution-paused]
    limits: [ { metric: execution-paused, max: 25 } ]

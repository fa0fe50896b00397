format: 2
scenarios:
  - name: tiny
    question: Which strategy keeps execution pauses under 25 s?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
    network: { broadcast: direct }
    seeds: 1..12
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 100% }
      rollout: { waves: 2, over: 2m }
    decides: [execution-paused]
    limits: [ { metric: execution-paused, max: 25 } ]

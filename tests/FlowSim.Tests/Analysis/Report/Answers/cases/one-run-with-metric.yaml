format: 2
scenarios:
  - name: one
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: 1..1
    decides: [execution-paused]
    upgrade-study: { strategies: [hcu], change: { chunks-affected: 1% }, rollout: { waves: 1, over: 1m } }

format: 2
scenarios:
  - name: tiny
    question: Which strategy is safer?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: [68]
    upgrade-study: { strategies: [rolling, hcu], change: { chunks-affected: 10% }, rollout: { waves: 2, over: 3m } }

format: 2
scenarios:
  - name: compressed
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: 1..1
    upgrade-study: { strategies: [rolling], change: { chunks-affected: 0%, bug: { chunks-affected: 0.01%, effect: crash } }, rollout: { waves: 1, over: 1d } }

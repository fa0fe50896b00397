format: 2
scenarios:
  - name: crash-untold
    question: What if the release crashes on some chunks?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: 1..2
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 2%, effect: crash } }

format: 2
scenarios:
  - name: halt-not-in-answer
    question: Can this release ship node by node?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..2
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0.1% }
      rollout: { waves: 1, over: 4h }

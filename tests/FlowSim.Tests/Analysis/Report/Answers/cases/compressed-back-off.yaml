format: 2
scenarios:
  - name: compressed-back-off
    question: What if half of the operators are 20 min late?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: [1]
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { waves: 1, over: 2h, never: 50% }
      operators: { swap-delay: 20m }

format: 2
scenarios:
  - name: late
    question: Is the upgrade safe if a quarter of the operators are a day late?
    profile: mainnet-2026
    nodes: { consensus: 12, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.1 } }
    network: { broadcast: direct }
    seeds: [1]
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { over: 2d, across: epoch-switchover, never: 25% }
      operators: { swap-delay: 1d }

format: 2
scenarios:
  - name: tiny
    question: How does the share of affected chunks change the risk of a rolling upgrade?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..3
    decides: [diverged-execution-share]
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 1m }
    sweep: { chunks-affected: [0.1%, 50%] }

# See docs/divergence-study.md. With --figures, risk-per-start.png shows the result.
format: 2
scenarios:
  - name: offline
    question: How does the risk depend on how long an execution node was offline?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
    seeds: 1..25
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.01% }
      restarts: { every: upgrade, of: { role: execution, count: 1 }, returns-with: new-image }
    sweep: { offline-for: [1m, 10m, 1h, 6h, 1d] }

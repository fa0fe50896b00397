format: 2
scenarios:
  - name: crash
    question: What if the release crashes nodes?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 2%, effect: crash } }
      rollout: { roles: [execution], waves: one-by-one, wait-for: caught-up, soak: 2m }
    seeds: 1..1

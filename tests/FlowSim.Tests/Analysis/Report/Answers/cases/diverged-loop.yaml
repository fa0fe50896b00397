format: 2
scenarios:
  - name: diverged-loop
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: 1..1
    expect: [ { metric: symptoms, max: 0 } ]
    upgrade-study: { strategies: [rolling], change: { chunks-affected: 0%, bug: { chunks-affected: 100%, of: { role: execution, count: 1 } } }, rollout: { waves: 1, roles: [execution] } }

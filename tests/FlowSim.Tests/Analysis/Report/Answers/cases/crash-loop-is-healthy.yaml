format: 2
scenarios:
  - name: crash
    question: Is a release safe that crashes a minute after each start?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..2
    expect: [ { metric: symptoms, max: 0 } ]
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 100%, effect: crash, when: warm, memory: 75 } }
      rollout: { waves: 4, wait-for: caught-up }

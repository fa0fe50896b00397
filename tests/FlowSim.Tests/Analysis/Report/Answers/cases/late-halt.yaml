format: 2
scenarios:
  - name: tiny
    question: Does the upgrade halt?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: [1]
    duration: 15m
    faults: [ { crash: { role: execution, count: 1 }, during: 600s.. } ]
    upgrade-study: { strategies: [protocol-version], change: { chunks-affected: 1% } }
    sets: [ { name: shipped }, { name: longer, hotstuff-min-timeout: 2s } ]
    expect: [ { metric: halted, max: 0 } ]
    limits: [ { metric: halted, max: 0 } ]

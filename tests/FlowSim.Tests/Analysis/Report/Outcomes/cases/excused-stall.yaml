# opens: The scenario fails, as symptoms ≤ 0 was missed with hcu
# tells: hcu stall:Sealing 8/8 too few execution nodes
# tells: component-versions stall:Sealing 8/8 too few execution nodes
# never: avoids|ahead
format: 2
scenarios:
  - name: late
    question: Which strategy suffers less if four of five execution nodes are upgraded 2 min late?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 6, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..8
    upgrade-study:
      strategies: [hcu, component-versions]
      change: { chunks-affected: 10% }
      rollout: { roles: [execution, verification], over: 2m, late: { of: { role: execution, count: 4 }, by: 2m } }
      drain: { window: 10s }
    decides: [execution-lost]
    expect: [ { metric: symptoms, max: 0, set: hcu+all+0.1 } ]

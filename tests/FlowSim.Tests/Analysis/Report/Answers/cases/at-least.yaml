format: 2
scenarios:
  - name: tiny
    question: What if one of three operators is a day late?
    profile: mainnet-2026
    nodes: uneven-operators.csv
    pipeline: { workload: { rate: 0 } }
    seeds: 2..3
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { over: 1d, waves: 1, late: { share: 34%, by: 1d } }

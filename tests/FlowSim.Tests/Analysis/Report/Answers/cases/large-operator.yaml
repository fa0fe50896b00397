format: 2
scenarios:
  - name: tiny
    question: Is a protocol version safe if one operator in ten is three minutes late?
    profile: mainnet-2026
    nodes: large-operator.csv
    pipeline: { workload: { rate: 0 } }
    seeds: 13..15
    decides: [finalization-stall]
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { waves: 1, late: { share: 10%, by: 3m } }

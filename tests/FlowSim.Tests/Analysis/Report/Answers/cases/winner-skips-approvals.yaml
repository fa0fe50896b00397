format: 2
scenarios:
  - name: winner-skips-approvals
    question: Which set seals transactions soonest?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    seeds: 1..8
    duration: 120s
    processing: { verify-chunk: 2s }
    decides: [tx-seal-p50]
    sets:
      - name: shipped
      - { name: fast, pipeline: { switches: { required-construction-seal-approvals: 0 } } }

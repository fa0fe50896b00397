format: 2
scenarios:
  - name: ship
    question: Can this release ship node by node?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 4, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    processing: { load-state: 8s }
    seeds: 1..4
    upgrade-study:
      change: { chunks-affected: 10%, rules: { broadcast-qc: true, finalize-on-qc: true } }
      recovery: { for: 1m, diagnosis: 2m }

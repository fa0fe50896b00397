format: 2
scenarios:
  - name: tiny
    question: What if verification nodes fall behind?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }
    seeds: 1..2
    duration: 600s
    may-halt: true
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { required-construction-seal-approvals: 1, emergency-sealing: true } }
    epoch: { views: 20000, target-view-time: 800ms }
    processing: { verify-chunk: 40s }

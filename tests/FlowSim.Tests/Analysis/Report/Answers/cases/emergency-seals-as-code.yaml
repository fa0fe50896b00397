format: 2
scenarios:
  - name: emergency-seals-as-code
    question: Which view time is best if verifiers reject some chunks?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline:
      clusters: 1
      workload: { rate: 0.5 }
      switches: { required-construction-seal-approvals: 1, emergency-sealing: true }
      behaviours: [ { name: other, of: { role: verification }, sensitivity: 0.02 } ]
    epoch: { views: 5000 }
    seeds: 1..2
    duration: 240s
    sweep: { target-view-time: [600ms, 800ms] }

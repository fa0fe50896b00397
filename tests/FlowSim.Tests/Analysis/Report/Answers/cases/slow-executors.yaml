format: 2
scenarios:
  - name: tiny
    question: What do clients see if the execution nodes slow down?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    faults: [ { slow-node: { factor: 100 }, of: { role: execution }, during: 70s.. } ]
    seeds: 1..2
    duration: 300s

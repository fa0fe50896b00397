# How many verification nodes may be off before seals stop, as docs/write-a-scenario.md says.
format: 2
scenarios:
  - name: tenth-off
    question: Do seals go on for an hour while a tenth of the verification nodes is off?
    may-halt: true
    profile: mainnet-2025
    nodes: &nodes { consensus: 10, collection: 9, execution: 4, verification: 84, access: 2 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 1 } }
    epoch: &epoch { views: 5000, target-view-time: 800ms }
    faults: [ { crash: { role: verification, share: 10% }, during: 0s.. } ]
    seeds: 1..5
    duration: { time: 1h }
    sets: &sets [ { name: shipped } ]

  - name: third-off
    question: Do seals go on for ten minutes while a third of them is off?
    may-halt: true
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    faults: [ { crash: { role: verification, share: 33% }, during: 0s.. } ]
    seeds: 1..5
    duration: { time: 10m }
    sets: *sets

# How many consensus nodes may fail before the chain stops? docs/findings/offline-nodes.md quotes 'off-31'.
format: 2
scenarios:
  - name: off-31
    question: How fast are blocks with 31 of 94 consensus nodes off, the most that leave a quorum?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, count: 31 }, during: 0s.. } ]
    seeds: &seeds 1..5
    duration: &duration { time: 2000s }
    may-halt: true
    sets: &sets [ { name: shipped } ]

  - name: off-32
    question: Does the chain stop with one more off?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: *epoch
    faults: [ { crash: { role: consensus, count: 32 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    may-halt: true
    sets: *sets

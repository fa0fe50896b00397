# What does it cost the network when one consensus node is off, slow or has a wrong clock? See docs/write-a-scenario.md.
format: 2
scenarios:
  - name: all-well
    question: How fast are blocks while every consensus node works?
    profile: mainnet-2024
    nodes: &consensus-only { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    seeds: &seeds 1..10
    duration: &duration { epochs: 1 }
    sets: &sets [ { name: shipped } ]

  - name: one-off
    question: How fast are they while one is off?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: *epoch
    faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    sets: *sets

  - name: one-slow
    question: How fast are they while one works ten times slower?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: *epoch
    faults: [ { slow-node: { factor: 10 }, of: { role: consensus, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    sets: *sets

  - name: one-clock-behind
    question: How fast are they while one's clock is ten seconds behind?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: *epoch
    faults: [ { clock-skew: -10s, of: { role: consensus, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    sets: *sets

  - name: one-clock-ahead
    question: How fast are they while one's clock is ten seconds ahead?
    profile: mainnet-2024
    nodes: *consensus-only
    epoch: *epoch
    faults: [ { clock-skew: 10s, of: { role: consensus, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    sets: *sets

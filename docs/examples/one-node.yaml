# What does it cost the network when one node is off, or ten times slower? For consensus nodes see
# one-consensus-node.yaml. See docs/write-a-scenario.md.
format: 2
scenarios:
  - name: all-well
    question: How long does a transaction take while every node works?
    profile: mainnet-2025
    seeds: &seeds 1..5
    duration: &duration { time: 140s }
    warmup-views: &warmup 20
    sets: &sets [ { name: shipped } ]

  - name: collection-off
    question: How long does it take while one collection node is off?
    profile: mainnet-2025
    faults: [ { crash: { role: collection, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: collection-slow
    question: How long does it take while one collection node works ten times slower?
    profile: mainnet-2025
    faults: [ { slow-node: { factor: 10 }, of: { role: collection, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: execution-off
    question: How long does it take while one execution node is off?
    profile: mainnet-2025
    faults: [ { crash: { role: execution, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: execution-slow
    question: How long does it take while one execution node works ten times slower?
    profile: mainnet-2025
    faults: [ { slow-node: { factor: 10 }, of: { role: execution, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: verification-off
    question: How long does it take while one verification node is off?
    profile: mainnet-2025
    faults: [ { crash: { role: verification, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: verification-slow
    question: How long does it take while one verification node works ten times slower?
    profile: mainnet-2025
    faults: [ { slow-node: { factor: 10 }, of: { role: verification, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: access-off
    question: How long does it take while one access node is off?
    profile: mainnet-2025
    faults: [ { crash: { role: access, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

  - name: access-slow
    question: How long does it take while one access node works ten times slower?
    profile: mainnet-2025
    faults: [ { slow-node: { factor: 10 }, of: { role: access, count: 1 }, during: 0s.. } ]
    seeds: *seeds
    duration: *duration
    warmup-views: *warmup
    sets: *sets

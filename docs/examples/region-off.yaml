# What if a cloud region fails? Quoted in docs/findings/offline-nodes.md.
format: 2
scenarios:
  - name: one-region
    question: How fast are blocks while the largest region is off?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: &consensus-only { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    faults:
      - { crash: { region: us-east-1 }, during: 0s.. }
    seeds: 1..5
    duration: { time: 90m }              # the long waits come from rare series of timeouts
    sets: &sets [ { name: shipped } ]

  - name: two-regions
    question: How fast are they while Frankfurt is off too?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 800ms }
    faults:
      - { crash: { region: us-east-1 }, during: 0s.. }
      - { crash: { region: eu-central-1 }, during: 0s.. }
    seeds: 1..10
    duration: { epochs: 1 }
    sets: *sets
    may-halt: true

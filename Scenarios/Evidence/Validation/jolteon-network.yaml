# Consensus latency without processing time: 314 to 317 ms from a block's creation to its first commit, almost
# regardless of the committee size n. This follows from half of AWS's median round-trip times of 2025 (the built-in
# matrix 'aws'), uniformly drawn leaders and quorums of floor(2n/3)+1. Metric: first-finality.
format: 2
scenarios:
  - name: jolteon-network-10
    question: What is the consensus latency of 10 nodes by the network alone?
    profile: jolteon-aws
    nodes: { consensus: 10 }
    processing: { validate: 0ms }
    epoch: { leaders: weighted-random }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]
  - name: jolteon-network-20
    question: What is the consensus latency of 20 nodes by the network alone?
    profile: jolteon-aws
    nodes: { consensus: 20 }
    processing: { validate: 0ms }
    epoch: { leaders: weighted-random }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]
  - name: jolteon-network-50
    question: What is the consensus latency of 50 nodes by the network alone?
    profile: jolteon-aws
    nodes: { consensus: 50 }
    processing: { validate: 0ms }
    epoch: { leaders: weighted-random }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]

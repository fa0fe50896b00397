# Compares with Jolteon's testbed without faults at 10,000 transactions per second (asonnino/hotstuff at dc01ac8626).
# Its consensus latency, as mean and standard deviation of five runs: 845 and 191 ms for 10 nodes, 609 and 25 ms for 20,
# 515 and 4 ms for 50. The profile's validation time is fitted on 50 nodes; 10 and 20 nodes are predictions. Metric:
# first-finality.
format: 2
scenarios:
  - name: jolteon-10
    question: What is the consensus latency of 10 nodes with the constant fitted on 50?
    profile: jolteon-aws
    nodes: { consensus: 10 }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]
  - name: jolteon-20
    question: What is the consensus latency of 20 nodes with the constant fitted on 50?
    profile: jolteon-aws
    nodes: { consensus: 20 }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]
  - name: jolteon-50
    question: What is the consensus latency of 50 nodes with the constant fitted on 50?
    profile: jolteon-aws
    nodes: { consensus: 50 }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]

# Fits the validation time of profile jolteon-aws on 50 nodes. The fitted value is where first-finality, interpolated
# linearly between the two nearest scenarios, equals the measured 515 ms.
format: 2
scenarios:
  - name: validate-80
    question: What is the consensus latency of 50 nodes if validation takes 80 ms?
    profile: jolteon-aws
    nodes: { consensus: 50 }
    processing: { validate: 80ms }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]
  - name: validate-100
    question: What is the consensus latency of 50 nodes if validation takes 100 ms?
    profile: jolteon-aws
    nodes: { consensus: 50 }
    processing: { validate: 100ms }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]
  - name: validate-120
    question: What is the consensus latency of 50 nodes if validation takes 120 ms?
    profile: jolteon-aws
    nodes: { consensus: 50 }
    processing: { validate: 120ms }
    seeds: 1..20
    duration: { views: 2000 }
    warmup-views: 20
    sets: [ { name: jolteon } ]

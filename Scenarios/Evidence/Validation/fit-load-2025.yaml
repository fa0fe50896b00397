# Fits the load used by `flowsim validate --only transactions`. Mainnet's probe measured a median of 7.32 s from April
# to August 2025. With a fixed polling phase, client-told-executed-p50 was 7.10 s at 2 transactions per second, 7.51 s
# at 3 and 7.88 s at 4, so linear interpolation gave 2.5. It is not refitted for the random phase, or for the
# median without client timeouts. The validation uses other seeds.
format: 2
scenarios:
  - name: load-2
    question: When do clients learn of execution at 2 transactions per second?
    profile: mainnet-2025
    pipeline: { workload: { rate: 2 } }
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 101..103
    duration: { views: 300 }
    warmup-views: 30
    sets: [ { name: shipped } ]
  - name: load-3
    question: When do clients learn of execution at 3 transactions per second?
    profile: mainnet-2025
    pipeline: { workload: { rate: 3 } }
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 101..103
    duration: { views: 300 }
    warmup-views: 30
    sets: [ { name: shipped } ]
  - name: load-4
    question: When do clients learn of execution at 4 transactions per second?
    profile: mainnet-2025
    pipeline: { workload: { rate: 4 } }
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 101..103
    duration: { views: 300 }
    warmup-views: 30
    sets: [ { name: shipped } ]

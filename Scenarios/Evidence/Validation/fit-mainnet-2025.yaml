# Checks the fit of profile mainnet-2025. One service time, serve-call, was fitted to the median submission latency that
# was measured on mainnet from April to August 2025. The metrics client-told-executed and client-told-sealed are
# predictions.
format: 2
scenarios:
  - name: fit-mainnet-2025
    question: Does submission take as long as measured, and what follows for execution and seal?
    profile: mainnet-2025
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..6
    duration: { views: 300 }
    warmup-views: 30
    sets: [ { name: shipped } ]

# opens: Execution was overloaded
# says: Time to seal reached [34]\d s
# shows: burst-recovery: 4\d s; -$
format: 2
scenarios:
  - name: tenfold-load
    question: "What happens if the load jumps tenfold for 30 seconds?"
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    pipeline: { workload: { rate: 15, steps: [ { rate: 150, during: 60s..90s } ] } }
    duration: 240s

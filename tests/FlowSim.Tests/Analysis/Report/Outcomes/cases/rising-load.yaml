# opens: Execution was overloaded \(capacity 7\d transactions/s\) in 3 of 3 runs at workload rate 80 and above
# says: 200: .* transactions stayed unsealed
# says: Median time to seal was at least \d+ s at 200, vs 9\.\d s at
# shows: median-latency: 9\.\d s; 9\.\d s; ≥1[56] s; 
# never: between|no transaction was lost
format: 2
scenarios:
  - name: rising-load
    question: >-
      What happens as the transaction rate rises from light to far beyond what the execution nodes can handle?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 4, collection: 2, execution: 2, verification: 3, access: 1 }
    epoch: { views: 2000, target-view-time: 800ms }
    pipeline: { workload: { rate: 5 } }
    duration: 120s
    sweep: { pipeline.workload.rate: [5, 40, 80, 200] }

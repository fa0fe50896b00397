# opens: Execution was overloaded \(capacity 7\d transactions/s\) at workload rate 80 and above
# says: 5 and 40: median time to seal was 9\.\d to 9\.\d s 80: .* at least 1[56] s 200: .* transactions stayed unsealed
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

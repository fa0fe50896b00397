# opens: Median finality latency became 2\.\d\d s
# says: on a slower network is no gain
# never: Median finality latency was
format: 2
scenarios:
  - name: loss
    question: What happens with 10% packet loss?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..3
    duration: 4m
    faults: [{ packet-loss: 10%, during: 30s.. }]

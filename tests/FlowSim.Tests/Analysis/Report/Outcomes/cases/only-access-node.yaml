# opens: Collection stalled [^.]*because access nodes were unavailable
# says: Node access-001 was back
# says: Time to seal reached 6[45] s
format: 2
scenarios:
  - name: only-access-node
    question: What happens if the only access node is offline for 45 s?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 2, execution: 3, verification: 3, access: 1 }
    seeds: 1..3
    duration: 3m
    pipeline: { clusters: 1, workload: { rate: 2 } }
    faults: [ { crash: { role: access }, during: 45s..90s } ]

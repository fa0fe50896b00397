# opens: .
# says: consensus-002 was back at 90 s and caught up (in|within) \d s
format: 2
scenarios:
  - name: part
    question: What if a node is cut off and restarts during the cut?
    profile: mainnet-2026
    seeds: 1..3
    duration: 2m
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    faults:
      - { partition: [ { nodes: [consensus-002] }, rest ], during: 20s..90s }
      - { crash: { nodes: [consensus-002] }, during: 30s..40s }

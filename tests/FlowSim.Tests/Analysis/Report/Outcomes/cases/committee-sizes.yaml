# opens: Finalization stalled
# never: slower network
format: 2
scenarios:
  - name: committee-sizes
    question: What happens if the consensus committee grows from 4 to 25 nodes while one node is offline?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
    duration: 3m
    faults: [ { crash: { role: consensus, count: 1 }, during: 1m..2m } ]
    sweep: { nodes.consensus: [4, 7, 13, 25] }

# opens: The epoch was on course to end \d+% late in 2 of 2 runs at min timeout 4s
# says: 700ms: finalization stalled for 1\d s.* 4s: finalization stalled for up to 2\d s
# shows: median-latency: 3\.\d+ s; .*; [67]\.\d+ s$
format: 2
scenarios:
  - name: timeouts-with-offline-nodes
    question: What happens if we lower or raise the view timeout while two nodes are offline?
    profile: mainnet-2026
    seeds: 1..2
    nodes: { consensus: 15, collection: 0, execution: 0, verification: 0, access: 0 }
    duration: 3m
    faults: [ { crash: { role: consensus, count: 2 }, during: 0s.. } ]
    sweep: { hotstuff-min-timeout: [700ms, 1045ms, 2s, 4s] }

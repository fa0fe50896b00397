# opens: Finalization stalled at 3 offline nodes, because consensus lost its quorum
# says: 30s: finalization stalled for 31 s.* 50s: finalization stalled for 51 s
# never: No level had|return to schedule took
format: 2
scenarios:
  - name: two-factors
    question: How many nodes may stop, and for how long?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    faults: [ { crash: { role: consensus, count: 1 }, during: 60s..90s } ]
    sweep: { faults.crash.count: [1, 3], faults.crash.during: [60s..90s, 60s..110s] }
    seeds: 1..3
    duration: 240s

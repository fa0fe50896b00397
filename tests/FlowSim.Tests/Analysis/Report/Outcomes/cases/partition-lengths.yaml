# opens: Finalization stalled
# says: 90s: finalization stalled for up to 9\d s in 3 of 3 runs
# shows: schedule-recovery: .*; ≥[^;]*$
# never: return to schedule took at least
format: 2
scenarios:
  - name: partition-lengths
    question: What happens if consensus is split in half for 10 s, 30 s or 90 s?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    duration: 4m
    faults: [ { partition: [ { role: consensus, count: 5 }, rest ], during: 1m..70s } ]
    sweep: { faults.partition.during: [60s..70s, 60s..90s, 60s..150s] }

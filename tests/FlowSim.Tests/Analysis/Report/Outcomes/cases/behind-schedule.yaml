# opens: The block rate surged at behind schedule 30s and above
# says: 90s: the block rate surged [^;]*; the epoch's schedule had not recovered by the end
# says: The return to schedule took \d+ s at 10s
# never: at least
format: 2
scenarios:
  - name: behind-schedule
    question: What happens if an epoch starts 10, 30 or 90 s behind schedule?
    profile: mainnet-2026
    nodes: { consensus: 13, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..3
    duration: { epochs: 1 }
    epoch: { views: 250, target-view-time: 800ms }
    sweep: { epoch.behind-schedule: [10s, 30s, 90s] }

# opens: Finalization stalled at 2 of 13 offline nodes \(15\.4%\) and above
# shows: highest-p99-latency: 3\.\d s; 
# shows: gap:finalization: ≤10 s; 
# never: slower network
format: 2
scenarios:
  - name: offline-share
    question: What happens if 0, 2, 4 or 5 of 13 consensus nodes are offline for a minute?
    profile: mainnet-2026
    nodes: { consensus: 13, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..3
    duration: 3m
    faults: [ { crash: { role: consensus, share: 16% }, during: 40s..100s } ]
    sweep: { faults.crash.share: [0%, 16%, 31%, 39%] }

# opens: Sealing stalled longest at outage length 120s
# says: 10s: [^:]* 2\d s [^:]*30s: [^:]* 4\d s [^:]*60s: [^:]* 7\d s [^:]*120s: 
# says: Returning nodes caught up within 3\d s
# never: between
format: 2
scenarios:
  - name: longer-restarts
    question: "What happens as a restart of all execution nodes takes longer, from 10 seconds to two minutes?"
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    duration: 300s
    faults:
      - { crash: { role: execution }, during: 60s..70s }
    sweep: { faults.crash.during: [60s..70s, 60s..90s, 60s..120s, 60s..180s] }

# opens: .*limit
# says: With today and tight, .* up to 4 of 20 nodes \(20%\)
# never: despite
format: 2
scenarios:
  - name: silent
    question: What share of silent consensus nodes can each setting bear before the epoch ends late?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..3
    duration: 10m
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    sets:
      - { name: today }
      - { name: tight, flags: --cruise-ctl-max-view-duration=850ms --hotstuff-min-timeout=950ms }
    sweep: { faults.crash.share: [10%, 20%] }
    limits: [ { metric: schedule-drift, within: 0.1% } ]

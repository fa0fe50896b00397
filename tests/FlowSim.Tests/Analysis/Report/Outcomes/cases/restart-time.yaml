# opens: Epoch fallback mode began in 3 of 3 runs at crash during 100s\.\.105s, because
# says: 260s\.\.265s and 318s\.\.323s: the next epoch started
format: 2
scenarios:
  - name: restart-time
    question: When may two consensus nodes restart?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 2, verification: 3, access: 1 }
    epoch: { views: 400, target-view-time: 800ms }
    protocol:
      staking-views: 50
      dkg-phase-views: 70
      safety-threshold: 40
      extension-views: 200
    faults: [ { crash: { role: consensus, count: 2 }, during: 20s..25s } ]
    sweep: { faults.crash.during: [20s..25s, 100s..105s, 260s..265s, 318s..323s] }
    seeds: 1..3
    duration: 420s

# opens: Nodes had no beacon key in 2 of 2 runs \(consensus-004\), after missing the DKG
# says: consensus-004 was back at 210 s and caught up
# says: next 2 epochs started
# shows: lost-views:outcome: [1-9]\d?%; 0%$
# never: fallback|halted|cannot start
format: 2
scenarios:
  - name: offline-for-an-epoch
    question: What happens if a consensus node is offline for more than a whole epoch, and then rejoins?
    profile: mainnet-2026
    seeds: 1..2
    nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 1 } }
    epoch: { views: 120, target-view-time: 800ms }
    protocol: { staking-views: 10, dkg-phase-views: 20, safety-threshold: 10, extension-views: 50 }
    duration: 260s
    faults: [ { crash: { nodes: [consensus-004] }, during: 80s..210s } ]

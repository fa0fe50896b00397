# opens: Epoch fallback mode began in 3 of 3 runs, because the DKG failed, and did not end
# says: Finalization stalled for up to
format: 2
scenarios:
  - name: failed-dkg
    question: "What happens if so many consensus nodes are down during the DKG that it fails?"
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 10, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 250, target-view-time: 800ms }
    protocol:
      staking-views: 60
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
    duration: 400s
    faults:
      - { crash: { role: consensus, count: 3 }, during: 45s..190s }

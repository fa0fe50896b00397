# A nightly guard for the recovery from epoch fallback mode (EFM). Run it with 'flowsim check --new-seeds 2'.
#
# The DKG's broadcasts are transactions, so the DKG fails while the only access node is offline. The network enters EFM,
# and governance recovers it. The outage is meant to do harm, so the bounds judge only what follows it.
#
# Scale: 20 nodes, and epochs of 320 s.
format: 2
scenarios:
  - name: fallback-recovery
    question: Does the network recover from the epoch fallback mode that a failed DKG causes?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 3, execution: 3, verification: 3, access: 1 }
    seeds: 1..3
    duration: 18m
    epoch: { views: 400, target-view-time: 800ms }
    faults: [ { crash: { role: access }, during: 30s..200s } ]
    protocol:
      staking-views: 50
      dkg-phase-views: 60
      safety-threshold: 50
      extension-views: 200
      governance: [ { at: 5m, recover: {} } ]
    expect:
      - { metric: fallback-time, min: 10s, max: 90s } # It entered EFM, and left it soon.
      - { metric: symptoms:6m.., max: 0 }
      - { metric: epoch-switchovers:6m.., min: 2 } # The recovery epoch began, and so did the one after it.
      - { metric: block-rate:worst, min: 1.1, max: 1.4 } # It neither dipped nor surged.
      - { metric: longest-finality-gap:4m.., max: 5s }
      - { metric: tx-lost:4m.., max: 0 }
      - { metric: tx-seal-p99:4m.., max: 20s }

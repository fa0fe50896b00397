# opens: Epoch fallback mode began .*because the DKG failed
# says: do-nothing: .*did not end
# says: recover: .*later ended
# says: collection stalled .*because access nodes were unavailable
# never: DKG.*DKG
format: 2
scenarios:
  - name: recovery-or-not
    question: What happens if governance recovers from a failed DKG, or does nothing?
    profile: mainnet-2026
    seeds: [1]
    nodes: { consensus: 6, collection: 2, execution: 3, verification: 3, access: 1 }
    duration: 7m
    epoch: { views: 300, target-view-time: 800ms }
    protocol: { staking-views: 30, dkg-phase-views: 50, safety-threshold: 20, extension-views: 100 }
    faults: [ { crash: { role: access }, during: 30s..200s } ]
    sets:
      - { name: do-nothing }
      - { name: recover, protocol: { governance: [ { at: 270s, recover: { } } ] } }

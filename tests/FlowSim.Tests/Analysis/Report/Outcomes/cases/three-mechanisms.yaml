# opens: The chain was interrupted longest with spork
# says: hcu .not in flow-go.: sealing paused .* version-switch .not in flow-go.: .* spork: finalization paused for up to 8\d s in 3 of 3 runs, as planned; .* lost
# never: never
format: 2
scenarios:
  - name: three-mechanisms
    question: >-
      How do an HCU, a rolling upgrade with a protocol version switch and a spork differ for the same software
      change?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    protocol:
      staking-views: 1800
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
    upgrade:
      images:
        - { name: old, version: 0.42.0 }
        - { name: new, version: 0.43.0, behaviours: [ { name: fees, sensitivity: 20% } ] }
      operators: { downtime: 10s, swap-delay: 20s }
    duration: 360s
    sets:
      - name: hcu
        protocol:
          governance:
            - { at: 1s, freeze-period: 10 }
            - { at: 10s, version-boundary: { height: 225, version: 0.43.0 } }
        upgrade:
          strategy: { name: hcu, verifiers: like-execution }
          releases: [ { at: 10s, image: new } ]
      - name: version-switch
        protocol:
          governance: [ { at: 10s, protocol-version: { version: 3, view: 225 } } ]
        upgrade:
          strategy: { name: protocol-version }
          images:
            - { name: old, version: 0.42.0, protocol-versions: [0, 2] }
            - { name: new, version: 0.43.0, protocol-versions: [0, 3],
                behaviours: [ { name: fees, sensitivity: 20%, protocol-version: 3 } ] }
          rollouts: [ { image: new, from: 30s, window: 60s, max-offline: 15%, wait-for: caught-up } ]
      - name: spork
        upgrade:
          strategy: { name: spork, image: new, at: 180s, preparation: 60s }

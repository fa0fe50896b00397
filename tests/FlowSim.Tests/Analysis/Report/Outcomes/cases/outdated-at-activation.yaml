# opens: The scenario fails, as finalization halted. Finalization halted in 3 of 3 runs at [^,]* 4, because consensus lost its quorum
# says: 2: nodes got stuck
# shows: halt: (0 of 3; ){4}3 of 3$
# shows: stuck-nodes: 0 of 3; 3 of 3; 3 of 3; 
# shows: details lost-views:outcome: 0%; 15%; 
# never: between
format: 2
scenarios:
  - name: outdated-at-activation
    question: >-
      What happens as the protocol version activates while more and more consensus nodes still run the old
      software?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 10, collection: 2, execution: 2, verification: 3, access: 1 }
    epoch: { views: 2000, target-view-time: 800ms }
    protocol:
      staking-views: 1800
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 10s, protocol-version: { version: 3, view: 100 } } ]
    upgrade:
      images:
        - { name: old, version: 0.42.0, protocol-versions: [0, 2] }
        - { name: new, version: 0.43.0, protocol-versions: [0, 3] }
      strategy: { name: protocol-version }
      initial:
        - { image: new, of: { role: collection } }
        - { image: new, of: { role: execution } }
        - { image: new, of: { role: verification } }
        - { image: new, of: { role: access } }
        - { image: new, of: { role: consensus } }
        - { image: old, of: { role: consensus, count: 1 } }
      operators: { downtime: 10s }
    duration: 240s
    sweep: { upgrade.initial.6.of.count: [0, 1, 2, 3, 4] }

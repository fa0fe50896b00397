# opens: Nodes had no beacon key[^.]* with never-show-up
# tells: never-show-up missing-beacon-keys 3/3 missing the DKG
# says: (1[89]|20)% of views were lost with never-show-up
# says: With every set, [^.]*the next epoch started
format: 2
scenarios:
  - name: absent-joiners
    question: >-
      How do the switchovers differ when the new consensus nodes are online in time, and when they never show
      up?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 10, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 250, target-view-time: 800ms }
    protocol:
      staking-views: 60
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
      members:
        - { of: { nodes: [consensus-009, consensus-010] }, joins: 1 }
      join-poll-interval: 5s
    duration: 380s
    sets:
      - { name: in-time }
      - { name: never-show-up, faults: [ { crash: { nodes: [consensus-009, consensus-010] }, during: 0s.. } ] }

# opens: No clear harm came from faults
# says: Either way, (up to )?\d+ of \d+ transactions (per run )?were refused
# never: from never
format: 2
scenarios:
  - name: tiny
    question: What if all roles are replaced, and the leavers stop 40 s later?
    profile: mainnet-2026
    may-halt: true
    seeds: [1]
    pipeline: { workload: { rate: 1 } }
    nodes: { consensus: 8, collection: 6, execution: 4, verification: 6, access: 1 }
    epoch: { views: 150, target-view-time: 800ms }
    protocol:
      staking-views: 50
      dkg-phase-views: 20
      safety-threshold: 15
      extension-views: 150
      join-poll-interval: 2s
      members:
        - { of: { nodes: &go [consensus-001, consensus-002, consensus-003, consensus-004, collection-001, collection-002, collection-003, execution-001, execution-002, verification-001, verification-002, verification-003] }, leaves-after: 0 }
        - { of: { nodes: [consensus-005, consensus-006, consensus-007, consensus-008, collection-004, collection-005, collection-006, execution-003, execution-004, verification-004, verification-005, verification-006] }, joins: 1 }
    duration: { time: 260s }
    faults: [ { crash: { nodes: *go }, during: 160s.. } ]

# Testnet, 2026-02-11: a disk clean-up deleted the random beacon keys on a majority of the consensus nodes. Finalization
# halted until the spork to testnet54; sealing was down for 2 h 28 min and another service for 18 h (Core Protocol
# Working Group, agenda of 2026-02-13; status.flow.com).
#
# Expected: besides its weight, a QC needs more than half of the beacon shares, 6 of 11. Once the sixth node has lost
# its key, all nodes still vote but no QC can form. If nodes refuse to start without a key (require-beacon-key,
# flow-go's default), weight runs out first: the quorum is 8 of 11, so the fourth offline node halts the chain. With
# three offline, every other node must vote and few blocks are finalized. Neither case recovers.
#
# Scale: 11 consensus nodes are an assumption, as is the clean-up schedule: seven nodes, one every 20 s.
# The halt shows as the longest finality gap, up to the end of the run at 400 s.
format: 2
scenarios:
  # Nodes keep running without their key; the sixth restarts at 145 s.
  - &deleted
    name: keys-deleted
    question: When does finalization halt if nodes restart without their beacon keys?
    profile: mainnet-2025
    nodes: { consensus: 11, collection: 4, execution: 3, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    epoch: { views: 800, target-view-time: 800ms }
    protocol:
      staking-views: 200
      dkg-phase-views: 100
      safety-threshold: 100
      extension-views: 400
      require-beacon-key: false
    faults:
      - { crash: { nodes: [consensus-001] }, during: 40s..45s, loses: keys }
      - { crash: { nodes: [consensus-002] }, during: 60s..65s, loses: keys }
      - { crash: { nodes: [consensus-003] }, during: 80s..85s, loses: keys }
      - { crash: { nodes: [consensus-004] }, during: 100s..105s, loses: keys }
      - { crash: { nodes: [consensus-005] }, during: 120s..125s, loses: keys }
      - { crash: { nodes: [consensus-006] }, during: 140s..145s, loses: keys }
      - { crash: { nodes: [consensus-007] }, during: 160s..165s, loses: keys }
    seeds: 1..3
    duration: { time: 400s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: longest-finality-gap, min: 250 }
      - { metric: fallback-time, max: 0 }

  # Nodes refuse to start: the third is offline from 80 s, the fourth from 100 s.
  - name: keys-required
    question: When does finalization halt if nodes without beacon keys refuse to start?
    profile: mainnet-2025
    nodes: { consensus: 11, collection: 4, execution: 3, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    epoch: { views: 800, target-view-time: 800ms }
    protocol:
      staking-views: 200
      dkg-phase-views: 100
      safety-threshold: 100
      extension-views: 400
      require-beacon-key: true
    faults:
      - { crash: { nodes: [consensus-001] }, during: 40s..45s, loses: keys }
      - { crash: { nodes: [consensus-002] }, during: 60s..65s, loses: keys }
      - { crash: { nodes: [consensus-003] }, during: 80s..85s, loses: keys }
      - { crash: { nodes: [consensus-004] }, during: 100s..105s, loses: keys }
      - { crash: { nodes: [consensus-005] }, during: 120s..125s, loses: keys }
      - { crash: { nodes: [consensus-006] }, during: 140s..145s, loses: keys }
      - { crash: { nodes: [consensus-007] }, during: 160s..165s, loses: keys }
    seeds: 1..3
    duration: { time: 400s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: longest-finality-gap, min: 295 }
      - { metric: fallback-time, max: 0 }

  # The control: the same restarts, but the keys stay.
  - <<: *deleted
    name: keys-kept
    question: Does finalization halt if the nodes restart with their beacon keys?
    faults:
      - { crash: { nodes: [consensus-001] }, during: 40s..45s }
      - { crash: { nodes: [consensus-002] }, during: 60s..65s }
      - { crash: { nodes: [consensus-003] }, during: 80s..85s }
      - { crash: { nodes: [consensus-004] }, during: 100s..105s }
      - { crash: { nodes: [consensus-005] }, during: 120s..125s }
      - { crash: { nodes: [consensus-006] }, during: 140s..145s }
      - { crash: { nodes: [consensus-007] }, during: 160s..165s }
    may-halt: false
    expect:
      - { metric: longest-finality-gap, max: 20 }
      - { metric: fallback-time, max: 0 }

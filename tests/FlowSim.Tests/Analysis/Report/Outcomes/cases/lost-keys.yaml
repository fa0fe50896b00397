# opens: Nodes got stuck for good in 2 of 2 runs \(consensus-001\) with required
# says: With every set, nodes had no beacon key
# never: no problem|Returning nodes caught up within \d+ s(?! with not-required)
format: 2
scenarios:
  - name: lost-keys
    question: What does require-beacon-key change after a node has lost its keys?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 1 } }
    epoch: { views: 400, target-view-time: 800ms }
    protocol: { staking-views: 50, dkg-phase-views: 70, safety-threshold: 40, extension-views: 200 }
    faults: [ { crash: { nodes: [consensus-001] }, during: 15s..25s, loses: keys } ]
    sets: [ { name: required }, { name: not-required, protocol: { require-beacon-key: false } } ]
    seeds: 1..2
    duration: 100s

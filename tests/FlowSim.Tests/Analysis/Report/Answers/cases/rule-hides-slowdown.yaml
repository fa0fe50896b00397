format: 2
scenarios:
  - &base
    name: slower
    question: What does a slower release cost?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 2, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..2
    upgrade-study:
      strategies: [rolling]
      rollout: { waves: 1, over: 90s }
      change: { chunks-affected: 0%, processing: { validate: 400ms } }
  - <<: *base
    name: slower-with-rule
    upgrade-study:
      strategies: [rolling]
      rollout: { waves: 1, over: 90s }
      change: { chunks-affected: 0%, processing: { validate: 400ms }, rules: { build-late: 50ms } }

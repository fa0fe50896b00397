format: 2
scenarios:
  - name: keys
    question: May a fifth of the consensus nodes restart during the DKG?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: [1]
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0% }
      rollout: { waves: 1, roles: [consensus], late: { share: 80%, by: 5m } }
    sweep: { phase: [staking, dkg] }

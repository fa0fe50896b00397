format: 2
scenarios:
  - name: compressed-outage
    question: Is it safe if operators restart whenever they like, and take 10 min?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..2
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { waves: 1, over: 4h, max-offline: 100% }
      operators: { downtime: 10m }

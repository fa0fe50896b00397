# The two-day upgrade of mainnet-upgrade.yaml, with flow-go's verifiers and faster operators. All rates are assumptions.
format: 2
scenarios:
  - name: two-days-by-operator
    question: How often do execution nodes diverge in a two-day upgrade with flow-go's verifiers?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 5, access: 2 }
    pipeline: { workload: { rate: 1.6 } }
    seeds: 1..60
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.001% }
      rollout: { waves: [25%, 40%, rest], over: 2d, across: epoch-switchover }
      restarts: { every: 10d }
      restores: { every: 30d, backup-age: 1d }
      joiners: { share: 5%, on-old-image: 50% }
      operators: { downtime: 10s, swap-delay: 0s }
      verifier-restarts: { before: 0s, after: 10s }

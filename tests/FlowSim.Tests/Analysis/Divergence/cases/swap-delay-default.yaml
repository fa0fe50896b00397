# A pause longer than the backups' age leaves no start exposed.
format: 2
scenarios:
  - name: swap
    question: Do older backups make more nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 2 }
    pipeline: { workload: { rate: 0.5 } }
    processing: { load-state: 8s }
    seeds: 1..30
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: { roles: execution-and-verification, over: 3m }
      verifiers: by-operator
      drain: { window: 10s }
      restores: { every: 10m, backup-age: 2m }
      operators: { swap-delay: 5m }

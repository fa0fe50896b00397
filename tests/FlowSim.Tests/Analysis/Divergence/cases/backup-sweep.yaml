format: 2
scenarios:
  - name: backups
    question: Do older backups make more nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 2 }
    processing: { load-state: 8s }
    pipeline: { workload: { rate: 1.6 }, switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..6
    sweep: { backup-age: [1m, 4m] }
    decides: [diverged-per-upgrade]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: { roles: execution-and-verification, over: 3m }
      verifiers: by-operator
      drain: { window: 10s }
      restores: { every: 10m, backup-age: 30s }

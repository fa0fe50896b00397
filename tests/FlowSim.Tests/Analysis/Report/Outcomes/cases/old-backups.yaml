# opens: Nodes diverged[^:]* at backup age 2m
# says: 10s: [^.]*caught up within
# shows: diverged-run: 0 of 3; [1-3] of 3$
# never: (2m:|every level)[^.]*caught up
format: 2
scenarios:
  - name: old-backups
    question: What happens if nodes are restored from fresh or old backups around an HCU?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    seeds: 1..3
    pipeline: { clusters: 1, workload: { rate: 2 } }
    processing: { load-state: 10s }
    upgrade-study: { strategies: [hcu], change: { chunks-affected: 5% }, rollout: { over: 1m }, drain: { window: 10s }, restores: { every: 6m, backup-age: 10s } }
    sweep: { backup-age: [10s, 2m] }

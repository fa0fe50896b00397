format: 2
# A small upgrade study, for .ci/platforms: its runs must be the same on every platform.
scenarios:
  - name: study
    question: How often do rolling or rejoining nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 4, verification: 5, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    processing: { load-state: 8s }
    seeds: 1..1
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 10% }
      rollout: { waves: [50%, rest], over: 1m }
      restarts: { every: 10m }
      restores: { every: 5m, backup-age: 30s..1m }

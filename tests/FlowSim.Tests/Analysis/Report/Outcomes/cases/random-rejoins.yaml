# opens: Finalization halted in 1 of 3 runs with rolling
# tells: hcu divergence 1/3 after a restore
# tells: rolling divergence 3/3 images disagreed
# shows: details diverged-per-rejoin: [1-9]\d* of \d+; 
format: 2
scenarios:
  - name: random-rejoins
    question: How often do restored nodes diverge?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 4, collection: 1, execution: 7, verification: 3, access: 1 }
    processing: { load-state: 8s }
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 2% }
      rollout: { over: 2m }
      drain: { window: 10s }
      restores: { every: 10m, backup-age: 1m..2m }

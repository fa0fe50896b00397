# opens: Sealing (paused|stalled) for 20 min
# says: Sealing paused for 20 min
# never: time to seal|no transaction was lost
format: 2
scenarios:
  - name: two-days
    question: What does a rollout of two days cost?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 4, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 1.6 } }
    seeds: [1]
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      change: { chunks-affected: 0.01% }
      operators: { swap-delay: 20m }
      rollout: { over: 2d }

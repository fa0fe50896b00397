# The risk of an exposed start, by the share of changed chunks and the time behind the activation. Restores are far more
# frequent than on mainnet, which gives many exposed starts and hardly changes the risk of each.
# Not in flow-go: the verification nodes stop at the height (like-execution), which no execution node's risk depends on.
format: 2
scenarios:
  - name: risk-per-start
    question: How does the risk of an exposed start depend on the share of changed chunks and the time behind?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 5, execution: 10, verification: 3, access: 1 }
    pipeline: { workload: { rate: 1.6 } }
    seeds: 1..30
    decides: [diverged-per-exposed-start]
    sweep: { chunks-affected: [0.0001%, 0.001%, 0.01%] }
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      rollout: { roles: execution-and-verification, over: 1d }
      restores: { every: 2d, backup-age: 1h..1d }

# The risk of an exposed start, by the share of changed chunks and the time behind the activation. Restores are far more
# frequent than on mainnet, which gives many exposed starts and hardly changes the risk of each.
# Not in flow-go: the first scenario's verifiers stop at the height (like-execution), which changes no start's risk.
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

  - name: approvals
    question: Does the risk of an exposed start depend on approvals?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 10, verification: 3, access: 1 }
    pipeline: { workload: { rate: 1.6 } }
    processing: { load-state: 8s }   # with restores this frequent, 10 min would leave few nodes to seal
    seeds: 1..20
    decides: [diverged-per-exposed-start]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1%, release: patch }
      rollout: { roles: execution-and-verification, over: 1m }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
      restores: { every: 15m, backup-age: 2m }
    conditions: [ { name: all-require, pipeline: { switches: { required-construction-seal-approvals: 1 } } } ]
    sets: [ { name: hcu } ]

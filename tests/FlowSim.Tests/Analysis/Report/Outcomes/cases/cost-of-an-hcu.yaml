# opens: Sealing paused for 7(\.\d)? min
# says: The upgrade activated
# says: No node diverged
format: 2
scenarios:
- name: cost-of-an-hcu
  question: What does an HCU cost users, with realistic operators?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 4, access: 2}
  pipeline:
    workload: {rate: 1.6}
  seeds: [1]
  upgrade-study:
    strategies: [hcu]
    change: {chunks-affected: 0.1%}
    rollout: {roles: execution-and-verification}
    verifiers: by-operator
    drain: {window: 2m}
    operators: {downtime: 2m, swap-delay: 5m}

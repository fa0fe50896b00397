# opens: Sealing paused longest with slow\. slow: sealing paused for 6\.\d min.* fast: sealing paused for 4\d s
format: 2
scenarios:
- name: slow-or-fast-swap
  question: Is a 3 min or a 6 min swap better for users?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 4, execution: 3, verification: 4, access: 2}
  pipeline:
    workload: {rate: 1.6}
  seeds: [1]
  upgrade-study:
    strategies: [hcu]
    change: {chunks-affected: 0.01%}
    verifiers: by-operator
    drain: {window: 10s}
    rollout: {roles: execution-and-verification}
  sets:
  - name: slow
    upgrade-study:
      operators: {swap-delay: 6m}
  - name: fast
    upgrade-study:
      operators: {swap-delay: 20s}

# opens: Scripts failed with on-executors
# says: local: 1\d\d scripts failed
# shows: refused-scripts: yes; yes; no$
# never: failover[^.]*failed
format: 2
scenarios:
- name: failed-scripts
  question: What happens to clients' scripts if access nodes miss an HCU?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 3, verification: 3, access: 2}
  pipeline:
    workload: {rate: 2, scripts: 0.5}
  seeds: [1]
  upgrade-study:
    strategies: [hcu]
    verifiers: like-execution
    change: {chunks-affected: 2%}
    rollout: {over: 1m, roles: execution-and-verification}
  sets:
  - {name: on-executors}
  - {name: local, flags: --script-execution-mode=local-only}
  - {name: failover, flags: --script-execution-mode=failover}

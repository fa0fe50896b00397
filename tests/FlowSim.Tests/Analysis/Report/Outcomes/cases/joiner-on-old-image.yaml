# opens: Nodes diverged
# says: old-image: nodes diverged in \d of 4 runs \(\S+ of 6 verification nodes
# says: new-image: nodes diverged in \d of 4 runs \(\S+ of 7 execution nodes
# shows: stuck-nodes: [1-4] of 4; 0 of 4$
format: 2
scenarios:
- name: joiner-on-old-image
  question: An HCU is announced before an epoch switchover, and an execution node joins at that epoch on the old image. Does
    it diverge?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 7, verification: 6, access: 1}
  pipeline:
    workload: {rate: 0.5}
  seeds: 1..4
  upgrade-study:
    strategies: [hcu]
    change: {chunks-affected: 5%}
    rollout: {across: epoch-switchover, roles: execution-and-verification}
    verifiers: by-operator
    drain: {window: 10s}
    joiners: {share: 10%, on-old-image: 100%}
  sets:
  - {name: old-image}
  - name: new-image
    upgrade-study:
      joiners: {on-old-image: 0%}

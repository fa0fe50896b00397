# opens: Nodes diverged with two-late and six-late
# tells: two-late stall:Sealing 3/3 late verifiers
# tells: six-late stall:Sealing 3/3 late verifiers
# tells: six-late divergence 3/3
# tells: on-time pause:Sealing 3/3
format: 2
scenarios:
- name: late-verifiers
  question: What if verification operators are late in an HCU?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 5, verification: 19, access: 1}
  pipeline:
    workload: {rate: 0.5}
  seeds: 1..3
  upgrade-study:
    strategies: [hcu]
    change: {chunks-affected: 2%}
    rollout: {roles: execution-and-verification}
    verifiers: by-operator
    drain: {window: 30s, absent-for: 8m}
  sets:
  - {name: on-time}
  - name: two-late
    upgrade-study:
      drain: {absent-verifiers: 2}
  - name: six-late
    upgrade-study:
      drain: {absent-verifiers: 6}

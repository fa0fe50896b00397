# opens: No clear harm came from restarts
# says: calculated risk[^.]* 1\d%
# says: [Ss]ealing paused for (up to )?\d\d s, as planned
# says: No node diverged
# shows: wrong-rules: yes; no$
# never: wrong rules
format: 2
scenarios:
- name: returning-node
  question: What do an HCU and a node that returns after 10 min on the new image cost?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 4, execution: 7, verification: 6, access: 2}
  pipeline:
    workload: {rate: 1.6}
  seeds: [1]
  upgrade-study:
    strategies: [hcu]
    change: {chunks-affected: 0.01%}
    rollout: {roles: execution-and-verification}
    verifiers: by-operator
    drain: {window: 1m}
    restarts:
      every: upgrade
      for: 10m
      of: {role: execution, count: 1}
      returns-with: new-image

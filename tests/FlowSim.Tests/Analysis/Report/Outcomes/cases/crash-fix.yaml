# opens: Nodes crashed repeatedly on a bug
# says: Sealing stalled for 4\.\d min \(1\d s without bugs\), because a bug crashed nodes
# shows: No run had a halt
# shows: gap:sealing: 4\.\d min; 1\d s$
# shows: gap:execution: 4\.\d min; 1\d s$
# never: from \d|stayed near|did not resume
format: 2
scenarios:
- name: crash-fix
  question: Does a fixed release end a halt in which all execution nodes crash?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 3, verification: 3, access: 1}
  seeds: [1]
  upgrade:
    images:
    - name: broken
      version: 0.13.2
      bugs:
      - {name: rounding, chance: 1, effect: crash, from-height: 100}
    - {name: fixed, version: 0.13.3}
    operators: {downtime: 10s}
    rollouts:
    - image: fixed
      of: {role: execution}
      from: 5m
      window: 30s
    - image: fixed
      of: {role: verification}
      from: 5m
      window: 30s

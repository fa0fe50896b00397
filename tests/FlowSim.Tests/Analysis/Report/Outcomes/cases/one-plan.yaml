# opens: Sealing stalled for (up to )?2\d s in 2 of 2 runs
# says: No node diverged
# shows: longest-time-to-seal: 3\d s$
format: 2
scenarios:
- name: one-plan
  question: What do clients notice if all execution nodes restart at once?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 4, verification: 3, access: 1}
  seeds: 1..2
  upgrade:
    images:
    - {name: old, version: 0.42.0}
    - {name: new, version: 0.42.1}
    operators: {downtime: 15s}
    rollouts:
    - image: new
      of: {role: execution}
      from: 1m

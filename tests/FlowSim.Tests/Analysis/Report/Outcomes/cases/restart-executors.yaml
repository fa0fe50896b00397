# opens: Sealing stalled for up to 2\d s in 2 of 2 runs with together,
# shows: gap:sealing: 2\d s; ≤10 s$
# shows: longest-time-to-seal: \d\d s; 1\d s$
# never: one-by-one[^.]*stalled
format: 2
scenarios:
- name: restart-executors
  question: May all execution nodes restart at once for a compatible release?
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
  sets:
  - {name: together}
  - {name: one-by-one, upgrade.rollouts.new.max-offline: 1%, upgrade.rollouts.new.wait-for: caught-up}

# opens: Time to seal reached [12](\.\d)? min, because access nodes
# says: Median time to seal was (9\.\d|10) s
# shows: No run had a stall
# never: stalled|no problem
format: 2
scenarios:
- name: access-waves
  question: What do users see in a rolling upgrade of access nodes?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 4, execution: 3, verification: 4, access: 8}
  pipeline:
    workload: {rate: 1.6}
  seeds: [1]
  upgrade-study:
    strategies: [rolling]
    change: {chunks-affected: 0%}
    rollout:
      roles: [access]
    operators: {downtime: 2m}

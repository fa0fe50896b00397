# opens: Collection stalled longest with quarter and all-at-once
# shows: refused-transactions: 0; [1-9]
# shows: lost-transactions:outcome: 0; [1-9]
# never: one-at-a-time: [^:]*(lost|refused)
# says: quarter: .* were refused or lost.* all-at-once: .* were refused or lost
format: 2
scenarios:
- name: collector-waves
  question: Does a rolling upgrade of collection nodes lose transactions?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 12, execution: 3, verification: 4, access: 2}
  pipeline:
    workload: {rate: 5}
  seeds: 1..2
  upgrade-study:
    strategies: [rolling]
    change: {chunks-affected: 0%}
    rollout:
      roles: [collection]
      waves: 1
    operators: {downtime: 30s}
  sets:
  - name: one-at-a-time
    upgrade-study:
      rollout: {max-offline: 1%, wait-for: caught-up}
  - {name: quarter}
  - name: all-at-once
    upgrade-study:
      rollout: {max-offline: 100%}

# opens: Nodes fell behind and did not catch up \(consensus-[^.]* with single
# says: Returning nodes caught up within \d+ s with today
format: 2
scenarios:
- name: slow-sync
  question: Can a distant node catch up with one block per request?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 0, execution: 0, verification: 0, access: 0}
  faults:
  - crash: {group: far, role: consensus, count: 1}
    during: 30s..630s
  - slow-link: {extra: 150ms}
    to: {group: far}
    during: 0s..
  duration: 14m
  seeds: [1]
  sets:
  - {name: today}
  - {name: single, flags: --sync-max-size=1}

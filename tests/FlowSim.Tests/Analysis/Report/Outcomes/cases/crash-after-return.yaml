# opens: .
# says: back at 40 s and caught up
# says: stayed offline
format: 2
scenarios:
- name: again
  question: What happens?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 0, execution: 0, verification: 0, access: 0}
  seeds: [1]
  duration: 2m
  faults: [{crash: {group: g, role: consensus, count: 1}, during: 20s..40s}, {crash: {group: g, role: consensus, count: 1}, during: 60s..}]

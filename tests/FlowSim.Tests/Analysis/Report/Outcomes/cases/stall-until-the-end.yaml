# opens: Sealing stalled [^.]*did not resume
# says: Time to seal reached at least [12]\d s
format: 2
scenarios:
- name: one-exec-end
  question: What happens?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 2, verification: 3, access: 1}
  seeds: [1]
  duration: 2m
  faults: [{crash: {role: execution, count: 1}, during: 95s..}]

# opens: Sealing stalled for 2\.\d min, because too few execution nodes
format: 2
scenarios:
- name: two-stalls
  question: What happens if the verifiers go offline, and later the execution nodes?
  profile: mainnet-2026
  pipeline: { switches: { required-construction-seal-approvals: 1 } }
  nodes: {consensus: 4, collection: 2, execution: 2, verification: 3, access: 1}
  seeds: [1]
  duration: 5m
  faults:
  - {crash: {role: verification}, during: 40s..60s}
  - {crash: {role: execution}, during: 120s..200s}

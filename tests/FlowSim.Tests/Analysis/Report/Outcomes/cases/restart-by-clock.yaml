# opens: The scenario fails, as sealing halted. Sealing halted in 2 of 2 runs[^,]*, because verifiers refused a chunk
# says: Nodes diverged in 2 of 2 runs \([^)]*execution nodes
# says: old and new images disagreed
format: 2
scenarios:
- name: restart-by-clock
  question: Is a restart at an agreed time as safe as one at an agreed height?
  profile: mainnet-2026
  pipeline: { switches: { required-construction-seal-approvals: 1 } }
  nodes: {consensus: 4, collection: 1, execution: 4, verification: 3, access: 1}
  seeds: 1..2
  faults:
  - pause: {role: execution, count: 1}
    during: 50s..79s
  upgrade:
    strategy: {name: rolling}
    reference: network
    images:
    - {name: old, version: 0.42.0}
    - name: new
      version: 0.43.0
      behaviours:
      - {name: fees, sensitivity: 100%}
    operators: {downtime: 10s}
    rollouts:
    - image: new
      of: {role: execution}
      from: 79s
    - image: new
      of: {role: verification}
      from: 79s

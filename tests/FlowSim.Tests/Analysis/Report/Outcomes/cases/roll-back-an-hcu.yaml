# opens: Sealing halted in 2 of 2 runs, because too few execution nodes
# shows: details diverged-run: ≥0 of 2$
# never: odes diverged
format: 2
scenarios:
- name: roll-back-an-hcu
  question: We roll execution nodes back to the old image 2 min after an HCU. What happens?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 4, execution: 5, verification: 4, access: 2}
  pipeline: {clusters: 1}
  seeds: 1..2
  may-halt: true
  protocol:
    governance:
    - {at: 0s, freeze-period: 10}
    - at: 5s
      version-boundary: {height: 100, version: 0.43.0}
  upgrade:
    strategy: {name: hcu}
    drain: {window: 10s}
    images:
    - {name: old, version: 0.42.0}
    - name: new
      version: 0.43.0
      behaviours:
      - {name: fees, sensitivity: 5%}
    operators: {downtime: 10s, swap-delay: 20s}
    releases:
    - {at: 10s, image: new}
    rollouts:
    - image: old
      from: 4m
      of: {role: execution}
      max-offline: 25%
      wait-for: started

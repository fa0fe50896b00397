# opens: Nodes diverged
# tells: today divergence 3/3 the new image executed
# tells: capped pause:Sealing 3/3
# says: The calculated risk per exposed start is 100% with today
format: 2
scenarios:
- name: two-upgrades
  question: What if a node replays two upgrades from an old snapshot?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 4, verification: 3, access: 1}
  pipeline: {workload: {rate: 0.5}}
  seeds: 1..3
  protocol:
    governance:
    - {at: 0s, freeze-period: 10}
    - at: 5s
      version-boundary: {height: 100, version: 1.6.0}
    - at: 130s
      version-boundary: {height: 280, version: 1.6.1}
  upgrade:
    strategy: {name: hcu, verifiers: like-execution}
    images:
    - {name: v1, version: 1.5.0}
    - name: v2
      version: 1.6.0
      behaviours:
      - {name: fees, sensitivity: 10%}
    - name: v3
      version: 1.6.1
      behaviours:
      - {name: storage, sensitivity: 10%}
    operators: {downtime: 10s, swap-delay: 5s}
    releases:
    - {at: 10s, image: v2}
    - {at: 3m, image: v3}
    mistakes:
    - act: restore-backup
      backup: 40s
      image: v1
      of: {role: execution, count: 1}
      at: 6m
  sets:
  - {name: today}
  - name: capped
    protocol:
      governance:
      - {at: 0s, freeze-period: 10}
      - at: 5s
        version-boundary: {height: 100, version: 1.6.0, max-version: exact}
      - at: 130s
        version-boundary: {height: 280, version: 1.6.1, max-version: exact}

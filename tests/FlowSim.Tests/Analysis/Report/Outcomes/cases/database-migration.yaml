# opens: Finalization stalled longest with window\. window: finalization stalled for 1[12] min, because consensus lost its quorum
# never: stalled for \d+ min with limited|limited: [^.]*stalled for \d+ min
format: 2
scenarios:
- name: database-migration
  question: Can consensus nodes migrate their databases in a rolling upgrade?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 0, execution: 0, verification: 0, access: 0}
  seeds: [1]
  upgrade:
    images:
    - {name: badger, version: 0.42.0}
    - {name: pebble, version: 0.42.1, schema: 1}
    operators: {downtime: 10s, consensus-migration: 10m}
  sets:
  - name: window
    upgrade:
      rollouts:
      - {image: pebble, from: 1m, window: 2m}
  - name: limited
    upgrade:
      rollouts:
      - {image: pebble, from: 1m, window: 2m, max-offline: 15%}

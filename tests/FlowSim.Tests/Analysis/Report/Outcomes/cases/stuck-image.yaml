# opens: The rollout of old restarted every node but never ended
# tells: base stuck-nodes 1/1 a switch to image old
# never: image new
format: 2
scenarios:
  - name: rollback
    question: What happens if we roll a node back after a release has migrated its database?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }
    seeds: 1
    upgrade:
      images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.43.0, schema: 1 } ]
      rollouts:
        - { image: new, of: { nodes: [consensus-001] }, from: 30s }
        - { image: old, of: { nodes: [consensus-001] }, from: 2m }
      operators: { downtime: 10s }

# opens: Nodes diverge even without the restore
# never: \+all\+
# shows: details risk:halt:without-cause: ≤\d+%; 98%
# shows: halt: none; yes, without the restore
format: 2
scenarios:
  - name: s
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 5, access: 1 }
    processing: { load-state: 8s }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..3
    upgrade-study:
      strategies: [hcu, rolling]
      change: { chunks-affected: 100% }
      rollout: { over: 1m }
      restores: { every: 10h, backup-age: 2m }
      rare-cause: { event: restore }

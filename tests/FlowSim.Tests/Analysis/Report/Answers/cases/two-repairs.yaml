format: 2
scenarios:
  - name: up
    question: Does a maximum version help, however fast we diagnose?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    pipeline: { workload: { rate: 1 }, switches: { required-construction-seal-approvals: 1 } }
    processing: { load-state: 8s }
    seeds: 1..5
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 10% }
      rollout: { over: 1m, waves: 1 }
      early: { execution: 2, verification: 2, before: 40s }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
      recovery: { diagnosis: 3m }
    sets:
      - { name: plain }
      - { name: max-version, upgrade-study: { max-version: true, verifiers: like-execution } }

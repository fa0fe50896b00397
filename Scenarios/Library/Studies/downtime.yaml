# Which procedure loses the least time, and which single change to flow-go saves most?
# Every consensus node requires approvals here, unlike on mainnet. Only then can verifiers halt sealing.
# Not in flow-go: the last two sets, with verification nodes that stop (like-execution) or with max-version.
format: 2
scenarios:
  - name: many-chunks
    question: Which procedure loses the least time if the release changes 1% of chunks?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 5, access: 1 }
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..100
    decides: [sealing-lost]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1%, release: patch }
      verifier-restarts: { before: 0s, after: 10s }
      recovery: { diagnosis: 40m }
    conditions:
      - { name: early, chance: 5%, upgrade-study: { early: { execution: 2 } } }
    sets:
      - { name: spread, upgrade-study: { verifier-restarts: { before: 5m, after: 5m } } }
      - { name: together, upgrade-study: { verifier-restarts: { before: 10s, after: 0s } } }
      - { name: at-height }
      - { name: verifiers-stop, upgrade-study: { verifiers: like-execution } }
      - { name: max-version, upgrade-study: { verifiers: like-execution, max-version: exact } }
  - name: some-chunks
    question: Which procedure loses the least time if the release changes 0.1% of chunks?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 5, access: 1 }
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..100
    decides: [sealing-lost]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.1%, release: patch }
      verifier-restarts: { before: 0s, after: 10s }
      recovery: { diagnosis: 40m }
    conditions:
      - { name: early, chance: 5%, upgrade-study: { early: { execution: 2 } } }
    sets:
      - { name: spread, upgrade-study: { verifier-restarts: { before: 5m, after: 5m } } }
      - { name: together, upgrade-study: { verifier-restarts: { before: 10s, after: 0s } } }
      - { name: at-height }
      - { name: verifiers-stop, upgrade-study: { verifiers: like-execution } }
      - { name: max-version, upgrade-study: { verifiers: like-execution, max-version: exact } }
  - name: few-chunks
    question: Which procedure loses the least time if the release changes 0.01% of chunks?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 5, access: 1 }
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..100
    decides: [sealing-lost]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.01%, release: patch }
      verifier-restarts: { before: 0s, after: 10s }
      recovery: { diagnosis: 40m }
    conditions:
      - { name: early, chance: 5%, upgrade-study: { early: { execution: 2 } } }
    sets:
      - { name: spread, upgrade-study: { verifier-restarts: { before: 5m, after: 5m } } }
      - { name: together, upgrade-study: { verifier-restarts: { before: 10s, after: 0s } } }
      - { name: at-height }
      - { name: verifiers-stop, upgrade-study: { verifiers: like-execution } }
      - { name: max-version, upgrade-study: { verifiers: like-execution, max-version: exact } }

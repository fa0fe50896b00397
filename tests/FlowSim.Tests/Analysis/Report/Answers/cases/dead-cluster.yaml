format: 2
x-network: &network
  profile: mainnet-2026
  nodes: { consensus: 4, collection: 4, execution: 3, verification: 4, access: 1 }
  pipeline: { workload: { rate: 0.5 } }
  seeds: [1]
  faults: [ { crash: { role: collection, count: 2 }, during: 250s.. } ]
scenarios:
  - <<: *network
    name: study
    question: What does the upgrade cost if the only cluster loses its quorum?
    duration: 20m
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0% }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
      recovery: runbook
  - { <<: *network, name: plain, question: "Does the network work?", duration: 7m }

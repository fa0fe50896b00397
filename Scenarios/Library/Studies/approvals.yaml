# Two ways in which mainnet may seal without approvals, and what would tell them apart. Results: docs/model.md.
format: 2
scenarios:
  - &healthy
    name: healthy
    question: How many blocks are sealed without approvals while all verifiers work?
    profile: mainnet-2025
    network: { broadcast: direct }   # faster to simulate
    nodes: { consensus: 10, collection: 3, execution: 3, verification: 84, access: 1 }
    duration: { time: 5m }
    seeds: 1..6
    sets:
      - name: shipped
      - { name: emergency, pipeline: { switches: { emergency-sealing: { role: consensus, count: 1 } } } }
      - name: no-approvals
        pipeline:
          node-switches:
            - { of: { role: consensus, share: 30% }, switches: { required-construction-seal-approvals: 0 } }

  # As on mainnet after the spork of September 2024 (onflow/flow agendas, 2024-09-27), if the five were still staked.
  - <<: *healthy
    name: five-offline
    question: Does sealing stay live while 5 of 84 verifiers are offline?
    nodes: { consensus: 4, collection: 3, execution: 3, verification: 84, access: 1 }
    duration: { time: 30m }
    faults: [ { crash: { role: verification, count: 5 }, during: 1s.. } ]
    may-halt: true

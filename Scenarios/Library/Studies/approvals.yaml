# Five verifiers were offline after mainnet's spork of September 2024, and no halt was reported (onflow/flow agendas,
# 2024-09-27). Which settings explain that, if the five were still staked? Results: docs/evidence.md.
format: 2
scenarios:
  - name: five-offline
    question: Does sealing stay live while 5 of 84 verifiers are offline?
    profile: mainnet-2025
    network: { broadcast: direct }   # faster to simulate
    nodes: { consensus: 4, collection: 3, execution: 3, verification: 84, access: 1 }
    duration: { time: 30m }
    faults: [ { crash: { role: verification, count: 5 }, during: 1s.. } ]
    may-halt: true
    seeds: 1..6
    sets:
      - name: shipped
      - { name: emergency, pipeline: { switches: { emergency-sealing: { role: consensus, count: 1 } } } }
      - { name: no-approvals, pipeline: { without-approvals: 11% } }

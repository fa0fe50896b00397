# Which procedure is best on today's flow-go, by share of changed chunks?
# docs/findings/hcu.md has the results, except those of 'early-nodes' and 'orderings'.
# Flow's guide upgrades only execution and verification nodes, and no verifier before the height. All times of operators
# are assumptions. Without a swap delay, execution pauses for 8 s, as on mainnet with a ledger service.
# Not in flow-go: the set max-version, whose verifiers stop like-execution.
format: 2
scenarios:
  - <<: &network
      profile: mainnet-2026
      nodes: { consensus: 4, collection: 1, execution: 5, access: 1 }
      pipeline: &load { workload: { rate: 1.6 } }
    name: mainnet
    question: Which procedure loses the least time on mainnet?
    # One of nine is mainnet's share of nodes without approvals. Sealing waits for them while verifiers are outdated.
    nodes: { consensus: 9, collection: 1, execution: 5, access: 1 }
    seeds: 1..20
    decides: [sealing-lost]
    upgrade-study: &hcu
      strategies: [hcu]
      rollout: { roles: execution-and-verification, over: 1m }
      verifiers: by-operator
      operators: { swap-delay: 0s }
    sets: &procedures
      - { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }
      - &at-height { name: at-height, upgrade-study: { verifier-restarts: { before: 0s, after: 10s } } }
      - &drain { name: drain, upgrade-study: { drain: { window: 1m } } }
    sweep: { chunks-affected: [0.01%, 1%, 100%] }

  - &required
    <<: *network
    name: all-require
    question: Which loses the least time if all consensus nodes require approvals?
    pipeline: &approvals { <<: *load, switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..40
    decides: [sealing-lost]
    upgrade-study:
      <<: *hcu
      change: { chunks-affected: 0.01% }
      recovery: { diagnosis: 40m }
      halt-risk: by-critical-chunks
    sets: *procedures

  - <<: *required
    name: backlog
    question: And if execution is 40 s behind at the height?
    faults: [ { pause: { role: execution }, during: 96s..151s } ]
    seeds: 1..20
    sets: [ *at-height, *drain ]

  - <<: *required
    name: hazards
    question: What do a drain's hazards cost if every chunk changes?
    seeds: 1..20
    upgrade-study: { <<: *hcu, change: { chunks-affected: 100% } }
    sets:
      - { name: lost-stop, upgrade-study: { drain: { lost-stops: 1 } } }
      - { name: auto-upgrade, upgrade-study: { drain: { auto-upgrades: 1 } } }

  - <<: *required
    name: absent
    question: What if three verifiers' operators are 20 min late for a drain, and every chunk changes?
    seeds: 1..10
    upgrade-study: { <<: *hcu, change: { chunks-affected: 100% } }
    sets: [ { name: drain, upgrade-study: { drain: { absent-verifiers: 3, absent-for: 20m } } } ]

  - <<: *required
    name: windows
    question: What does a drain cost with the operators of fast restarts, if every chunk changes?
    seeds: 1..10
    upgrade-study: { <<: *hcu, change: { chunks-affected: 100% } }
    sets: [ { name: within-10s, upgrade-study: { drain: { window: 10s } } } ]

  - <<: *network
    name: early
    question: Does any procedure hold if execution nodes run the release 1 min early?
    seeds: 1..10
    decides: [halted]
    upgrade-study: { <<: *hcu, change: { chunks-affected: 1% }, early: { execution: 2, before: 1m } }
    conditions:
      - { name: four, upgrade-study: &four { early: { execution: 4 } } }
      - { name: four-all-require, upgrade-study: *four, pipeline: *approvals }
    sets: [ *at-height, *drain ]

  - <<: *network
    name: early-nodes
    question: Does a maximum version protect against two execution nodes that run the release 1 min early?
    seeds: 1..20
    decides: [halt-or-incorrect-seal]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1%, release: patch }
      rollout: { roles: execution-and-verification, over: 1m }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
      early: { execution: 2, before: 1m }
    conditions: [ { name: all-require, pipeline: *approvals } ]
    sets:
      - { name: hcu }
      - { name: max-version, upgrade-study: { verifiers: like-execution, max-version: exact } }

  # Today's HCU of the scenario 'limitations' in scenarios.yaml. Orderings take their approvals from the profile.
  - name: orderings
    question: Which orderings are unsafe if all consensus nodes require approvals?
    profile: mainnet-2025
    seeds: [1]
    upgrade-study: { strategies: [hcu], orderings: all }

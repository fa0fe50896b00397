# Which procedure is best on today's flow-go, by share of changed chunks and by emergency sealing?
# See docs/findings/hcu.md.
# Flow's guide upgrades only execution and verification nodes, and no verifier before the height. All times of operators
# are assumptions. Without a swap delay, execution pauses for 8 s, as on mainnet since February 2026.
format: 2
scenarios:
  - &usual
    name: no-emergency
    question: Which procedure loses the least time without emergency sealing?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, access: 1 }
    pipeline: &load { workload: { rate: 1.6 } }
    seeds: 1..40
    decides: [sealing-lost]
    upgrade-study:
      <<: &hcu
        strategies: [hcu]
        rollout: { roles: execution-and-verification, over: 1m }
        verifiers: by-operator
        operators: { swap-delay: 0s }
      change: { chunks-affected: 0.01% }
      recovery: { diagnosis: 40m }
      halt-risk: by-critical-chunks
    sets:
      - { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }
      - &at-height { name: at-height, upgrade-study: { verifier-restarts: { before: 0s, after: 10s } } }
      - &drain { name: drain, upgrade-study: { drain: { window: 1m } } }

  - &by-share
    <<: *usual
    name: emergency
    question: Which loses the least time if one consensus node has emergency sealing?
    pipeline: &emergency { <<: *load, switches: { emergency-sealing: { role: consensus, count: 1 } } }
    seeds: 1..20
    upgrade-study: *hcu
    sweep: { chunks-affected: [0.01%, 1%, 100%] }

  - <<: *by-share
    name: no-approvals
    question: Which loses the least time if one consensus node requires no approvals?
    pipeline: &no-approvals
      <<: *load
      node-switches: [ { of: { role: consensus, count: 1 }, switches: { required-construction-seal-approvals: 0 } } ]

  - <<: *usual
    name: backlog
    question: And if all need approvals, and execution is 40 s behind at the height?
    faults: [ { pause: { role: execution }, during: 96s..151s } ]
    seeds: 1..20
    sets: [ *at-height, *drain ]

  - <<: *usual
    name: early
    question: Does any procedure hold if execution nodes run the release 1 min early?
    seeds: 1..10
    decides: [halted]
    upgrade-study: { <<: *hcu, change: { chunks-affected: 1% }, early: { execution: 2, before: 1m } }
    conditions:
      - { name: four, upgrade-study: &four { early: { execution: 4 } } }
      - { name: four-emergency, upgrade-study: *four, pipeline: *emergency }
      - { name: four-no-approvals, upgrade-study: *four, pipeline: *no-approvals }
    sets: [ *at-height, *drain ]

  - <<: *usual
    name: hazards
    question: What do a drain's hazards cost if every chunk changes?
    seeds: 1..20
    upgrade-study: { <<: *hcu, change: { chunks-affected: 100% } }
    sets:
      - { name: lost-stop, upgrade-study: { drain: { lost-stops: 1 } } }
      - { name: auto-upgrade, upgrade-study: { drain: { auto-upgrades: 1 } } }

  - <<: *usual
    name: absent
    question: What if three verifiers' operators are 20 min late for a drain, and every chunk changes?
    seeds: 1..10
    upgrade-study: { <<: *hcu, change: { chunks-affected: 100% } }
    sets: [ { name: drain, upgrade-study: { drain: { absent-verifiers: 3, absent-for: 20m } } } ]

  - <<: *usual
    name: windows
    question: What does a drain cost with the other procedures' operators, if every chunk changes?
    seeds: 1..10
    upgrade-study: { <<: *hcu, change: { chunks-affected: 100% } }
    sets:
      - { name: within-10s, upgrade-study: { drain: { window: 10s } } }
      - { name: within-5m, upgrade-study: { drain: { window: 5m } } }

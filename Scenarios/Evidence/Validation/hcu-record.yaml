# Upgrade studies of flow-go's height-coordinated upgrade (HCU), in which operators restart the verification nodes.
# `flowsim validate --only hcu-record` compares them with mainnet's record (Data/hcu-mainnet.csv and
# Data/incidents-mainnet.csv). Neither the share of changed chunks nor the verifiers' restart times are published, so
# several are tried. Each set is named after its share.
#
# Scale: mainnet's five execution nodes of February 2026, 12 verification nodes, and just enough other nodes.
# All scenarios have 0.5 transactions per second. As in the profile, one of the four consensus nodes requires no
# approvals. The scenarios that compare the verifiers' restart times require them on all nodes.
format: 2
scenarios:
  # Until 2026-02-13, execution paused for about 8 min. The swap delay stands for that whole pause. All verifiers are
  # back before it ends, so the divergence window can close soon after execution resumes.
  - &mainnet
    name: spread
    question: How often does an HCU halt if verifiers restart within 5 min of the height?
    profile: mainnet-2026
    nodes: &nodes { consensus: 4, collection: 1, execution: 5, verification: 12, access: 1 }
    pipeline: { workload: &light { rate: 0.5 } }
    seeds: 1..36
    divergence-window: 20s..900s
    upgrade-study: &long-pause
      strategies: [hcu]
      verifier-restarts: &spread { before: 5m, after: 5m }
      operators: { swap-delay: 8m }
    sets: [ &usual { name: 1%, upgrade-study: { change: { chunks-affected: 1% } } } ]

  - &planned
    <<: *mainnet
    name: all-require
    question: How often if all consensus nodes require approvals?
    pipeline: &approvals { workload: *light, switches: { required-construction-seal-approvals: 1 } }
    sets: &shares
      - &rare { name: 0.01%, upgrade-study: { change: { chunks-affected: 0.01% } } }
      - &some { name: 0.1%, upgrade-study: { change: { chunks-affected: 0.1% } } }
      - *usual
  - <<: *planned
    name: together
    question: And if verifiers restart in the last 10 s before the height?
    seeds: 1..20
    upgrade-study: { <<: *long-pause, verifier-restarts: { before: 10s, after: 0s } }
    sets: [ *rare, *some, *usual, { name: 10%, upgrade-study: { change: { chunks-affected: 10% } } } ]

  # From 2026-02-24 to August 2026, a ledger service held the state and the swap was automatic.
  - name: service
    question: How often if verifiers restart within 5 min of the height, and execution pauses for seconds?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *approvals
    seeds: 1..20
    upgrade-study: { strategies: [hcu], verifier-restarts: *spread, operators: { swap-delay: 0s } }
    sets: [ *usual ]

  # A study's default: each verifier restarts between the height and its own swap delay.
  - <<: *planned
    name: default
    question: How often if verifiers restart while execution pauses for 8 min?
    upgrade-study: { strategies: [hcu], operators: { swap-delay: 8m } }
    sets: [ *usual ]
  - name: default-service
    question: And with a study's default swap delay of 20 s?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *approvals
    seeds: 1..36
    upgrade-study: { strategies: [hcu] }
    sets: [ *usual ]

  # Flow's guide upgrades only execution and verification nodes, and no verifier before the height.
  - &guide
    name: guide
    question: How often if verifiers restart within 5 min after the height?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *approvals
    seeds: 1..20
    upgrade-study: &by-guide
      <<: *long-pause
      rollout: { roles: execution-and-verification, waves: 1, over: 1m }
      verifier-restarts: { before: 0s, after: 5m }
    sets: [ *usual ]
  - <<: *guide
    name: guide-service
    question: And if execution pauses for seconds?
    upgrade-study: { <<: *by-guide, operators: { swap-delay: 0s } }

  # The incident of 2026-02-23, with the rule for conflicting seals that flow-go had until 2026-02-26.
  - &february
    name: early
    question: How often if one execution node is early and one verification node is outdated?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: { workload: *light, switches: { fork-rule: pre-fix } }
    seeds: 1..16
    upgrade-study: &early
      strategies: [hcu]
      verifier-restarts: *spread
      early: { execution: 1 }
      outdated: { verification: 1 }
    sets: *shares
  # The share and the runbook's times are the study's defaults. Only some runs have conflicting seals.
  - <<: *february
    name: outage
    question: How long does that outage last if operators follow the runbook?
    upgrade-study: { <<: *early, recovery: runbook }
    seeds: 1..32
    sets: [ *usual ]

# Which rollout plan helps against which bug? Every bug is an assumption: no source gives its probability or size.
# Not in flow-go: the sets protocol-version and combined-when-ready.
format: 2
scenarios:
  - &plans
    name: plans
    question: Which rollout plan is safest if the release has a bug?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, verification: 6, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: 1..20
    decides: [halt-or-incorrect-seal]
    upgrade-study: &study { strategies: [hcu], change: { chunks-affected: 0% }, verifiers: by-operator }
    conditions:
      - { name: unintended-change, upgrade-study: { change: { bug: { chunks-affected: 1% } } } }
      - { name: start-up-bug, upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 20 } } } }
      - { name: stale-cache, upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 100 } } } }
      - { name: non-determinism, upgrade-study: { change: { bug: { chunks-affected: 1%, share: 50% } } } }
      - name: platform-bug
        upgrade-study: { change: { bug: { chunks-affected: 1%, of: { role: execution, count: 2 } } } }
    sets:
      - &guide { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }
      - &drain { name: drain, upgrade-study: { drain: { window: 1m } } }
      - { name: protocol-version, upgrade-study: { strategies: [protocol-version] } }
      - { name: staggered, upgrade-study: { strategies: [rolling], rollout: { waves: 7, over: 4m } } }
      - name: short-canary
        upgrade-study: { strategies: [rolling], rollout: { canary: { soak: 10s }, wait-for: started } }
      - name: long-canary
        upgrade-study: { strategies: [rolling], rollout: { canary: { soak: 5m }, wait-for: started } }
      - &combined
        name: combined
        upgrade-study:
          strategies: [rolling]
          rollout: &careful { waves: 7, over: 4m, canary: { soak: 5m }, wait-for: started }

  # The guide's share of halts varies widely in small samples, so this scenario has more seeds.
  - <<: *plans
    name: all-require
    question: Does an HCU seal the unintended change if all consensus nodes require approvals?
    pipeline: { workload: { rate: 0 }, switches: &approvals { required-construction-seal-approvals: 1 } }
    seeds: 7001..7080
    upgrade-study: { <<: *study, change: { chunks-affected: 0%, bug: { chunks-affected: 1% } } }
    conditions: []
    sets: [*guide, *drain]

  # A scenario's runs all last as long as its longest plan, so this one stands alone. rolling-plan.yaml varies it.
  - <<: *plans
    name: every-node
    question: And if execution nodes go one by one, each with a wait of 5 min and a comparison with the seal?
    upgrade-study: &rolls { strategies: [rolling], change: { chunks-affected: 0% } }
    sets:
      - &one-by-one
        name: one-by-one
        upgrade-study:
          rollout: { roles: [execution], waves: one-by-one, wait-for: caught-up, soak: 5m, gate: own-result }

  - <<: *plans
    name: other-sizes
    question: And if the bug affects ten times as many chunks, or has a tenth of the memory?
    seeds: 1..10
    conditions:
      - { name: change-10, upgrade-study: { change: { bug: { chunks-affected: 10% } } } }
      - { name: start-20, upgrade-study: { change: { bug: { chunks-affected: 20%, when: cold, memory: 20 } } } }
      - { name: start-short, upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 2 } } } }
      - { name: cache-10, upgrade-study: { change: { bug: { chunks-affected: 10%, when: warm, memory: 100 } } } }
      - { name: cache-short, upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 10 } } } }
      - { name: chance-10, upgrade-study: { change: { bug: { chunks-affected: 10%, share: 50% } } } }
    sets: &two [*guide, *combined]

  - <<: *plans
    name: long-memory
    question: And if it has ten times the memory?
    seeds: 1..10
    conditions:
      - { name: start-long, upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 200 } } } }
      - { name: cache-long, upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 1000 } } } }
    sets: *two

  # A rare bug may strike long after the rollout, so a short run would flatter every plan.
  - <<: *plans
    name: rare
    question: And if it affects a tenth as many chunks?
    seeds: 1..10
    divergence-window: 0s..1h
    conditions:
      - { name: change-0.1, upgrade-study: { change: { bug: { chunks-affected: 0.1% } } } }
      - { name: start-0.2, upgrade-study: { change: { bug: { chunks-affected: 0.2%, when: cold, memory: 20 } } } }
      - { name: cache-0.1, upgrade-study: { change: { bug: { chunks-affected: 0.1%, when: warm, memory: 100 } } } }
      - { name: chance-0.1, upgrade-study: { change: { bug: { chunks-affected: 0.1%, share: 50% } } } }
    sets: *two

  - <<: *plans
    name: every-node-sizes
    question: Does going one by one also help against rarer, commoner or slower bugs?
    seeds: 1..10
    divergence-window: 0s..80m
    upgrade-study: *rolls
    conditions:
      - { name: change-0.1, upgrade-study: { change: { bug: { chunks-affected: 0.1% } } } }
      - { name: cache-0.1, upgrade-study: { change: { bug: { chunks-affected: 0.1%, when: warm, memory: 100 } } } }
      - { name: chance-0.1, upgrade-study: { change: { bug: { chunks-affected: 0.1%, share: 50% } } } }
      - { name: start-20, upgrade-study: { change: { bug: { chunks-affected: 20%, when: cold, memory: 20 } } } }
      - { name: cache-long, upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 1000 } } } }
    sets: [*one-by-one]

  # A release that changes results cannot roll. Under protocol-version, its activation does not wait for the canary.
  - <<: *plans
    name: breaking
    question: And if the release also plans to change 1% of chunks?
    seeds: 1..10
    upgrade-study: { <<: *study, change: { chunks-affected: 1% } }
    sets:
      - *guide
      - { <<: *drain, name: drain-all-require, pipeline: { switches: *approvals } }
      - { name: combined-protocol-version, upgrade-study: { strategies: [protocol-version], rollout: *careful } }
      - { name: combined-when-ready, upgrade-study: { strategies: [when-ready], rollout: *careful } }

  - name: full-change
    question: Does the canary's lead hold with the profile's 260 nodes?
    profile: mainnet-2026
    pipeline: { workload: { rate: 0 } }
    seeds: 1..8
    decides: [halt-or-incorrect-seal]
    upgrade-study: { <<: *study, change: { chunks-affected: 0%, bug: { chunks-affected: 1% } } }
    sets: [*guide, *combined]

  - name: full-start
    question: Does a drain trade halts for incorrect seals with the profile's 260 nodes?
    profile: mainnet-2026
    pipeline: { workload: { rate: 0 } }
    seeds: 1..20
    decides: [halt-or-incorrect-seal]
    upgrade-study:
      <<: *study
      rollout: { roles: execution-and-verification, over: 1m }
      change: { chunks-affected: 0%, bug: { chunks-affected: 2%, when: cold, memory: 20 } }
    sets: [*guide, *drain]

# Does the advice on upgrades hold if a seal needs no approvals? One of four consensus nodes has emergency sealing, or
# requires no approvals at all. procedures.yaml and difference.yaml ask this for their own tables. See docs/findings.md.
# Not in flow-go: the set max-version, whose verifiers stop like-execution, and the last three scenarios' strategies.
format: 2
scenarios:
  - &hcu
    name: early-nodes
    question: Does a maximum version protect against two execution nodes that run the release 1 min early?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, access: 1 }
    pipeline: { workload: { rate: 1.6 } }
    seeds: 1..20
    decides: [halt-or-incorrect-seal]
    upgrade-study:
      <<: &release
        strategies: [hcu]
        change: { chunks-affected: 1%, release: patch }
        rollout: { roles: execution-and-verification, over: 1m }
        verifiers: by-operator
        verifier-restarts: { before: 0s, after: 10s }
      early: { execution: 2, before: 1m }
    conditions: &unverified
      - name: emergency
        pipeline: { switches: { emergency-sealing: &one { role: consensus, count: 1 } } }
      - name: no-approvals
        pipeline:
          node-switches: [ { of: *one, switches: { required-construction-seal-approvals: 0 } } ]
    sets:
      - { name: hcu }
      - { name: max-version, upgrade-study: { verifiers: like-execution, max-version: exact } }

  - <<: *hcu
    name: restores
    question: Does the risk of an exposed start depend on approvals?
    nodes: { consensus: 4, collection: 1, execution: 10, verification: 3, access: 1 }
    processing: { load-state: 8s }   # with restores this frequent, 10 min would leave few nodes to seal
    decides: [diverged-per-exposed-start]
    upgrade-study: { <<: *release, restores: { every: 15m, backup-age: 2m } }
    sets: [ { name: hcu } ]

  # The network, seeds, bugs and plan are those of rolling-plan.yaml.
  - &rolling
    name: one-by-one
    question: Does the recommended rolling upgrade need approvals?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0 } }
    seeds: 1001..1010
    decides: [halt-or-incorrect-seal]
    upgrade-study: &rolls
      strategies: [rolling]
      change: { chunks-affected: 0% }
      time-compression: 1
      rollout: &plan { roles: [execution], waves: one-by-one, wait-for: caught-up, soak: 5m, gate: own-result }
    conditions:
      - { name: unintended-change, upgrade-study: { change: { bug: { chunks-affected: 1% } } } }
      - { name: start-up-bug, upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 20 } } } }
      - { name: stale-cache, upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 100 } } } }
      - { name: non-determinism, upgrade-study: { change: { bug: { chunks-affected: 1%, share: 50% } } } }
      - name: platform-bug
        upgrade-study: { change: { bug: &platform { chunks-affected: 1%, of: { role: execution, count: 2 } } } }
      - { name: events-only, upgrade-study: { change: { bug: { chunks-affected: 1%, difference: events } } } }
    sets: *unverified

  - &rare
    <<: *rolling
    name: rare
    question: What does an unintended change in 0.1% of chunks do after a wait of 5 min?
    upgrade-study: &rare-change { <<: *rolls, change: { chunks-affected: 0%, bug: { chunks-affected: 0.1% } } }
    conditions: [ { name: events-only, upgrade-study: { change: { bug: { difference: events } } } } ]

  - <<: *rare
    name: rare-long-wait
    question: And after a wait of 4,000 chunks?
    upgrade-study: { <<: *rare-change, time-compression: 5, rollout: { <<: *plan, soak: 3200s } }

  # The network and plans are those of bug-plans.yaml.
  - &plans
    <<: *rolling
    name: hcu-with-bug
    question: Does an HCU contain an unintended change?
    nodes: { consensus: 4, collection: 1, verification: 6, access: 1 }
    seeds: 1..10
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0%, bug: { chunks-affected: 1% } }
      verifiers: by-operator
    conditions: *unverified
    sets:
      - { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }
      - { name: drain, upgrade-study: { drain: { window: 1m } } }

  - <<: *plans
    name: canaries
    question: Do canaries contain a platform bug?
    upgrade-study: { strategies: [rolling], change: { chunks-affected: 0%, bug: *platform } }
    sets: [ { name: long-canary, upgrade-study: { rollout: { canary: { soak: 5m }, wait-for: started } } } ]

  # The next three are the halts of upgrades-beacon-flag.yaml, upgrades-compiled-height.yaml and
  # upgrades-when-ready.yaml, in runs that are long enough for emergency sealing.
  - &scripted
    name: flag-when-known
    question: What if each node switches its rules only when it learns that the height has passed?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 12, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol:
      <<: &phases { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
      governance: [ { at: 1s, freeze-period: 10 }, { at: 50s, version-boundary: { height: 100, version: 0.42.0 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: both, version: 0.42.0, behaviours: [ { name: new, sensitivity: 1, from-version: 0.42.0 } ] }
      initial: [ { image: both, of: { role: execution } }, { image: both, of: { role: verification } } ]
      strategy: { name: beacon-flag, flips: when-known }
    seeds: 1..3
    duration: { time: 360s }
    divergence-window: 0s..360s
    may-halt: true
    decides: [halted]
    conditions: *unverified
    sets: [ { name: base } ]

  - <<: *scripted
    name: height-moved
    question: What if two execution nodes and five verifiers still have an earlier height compiled in?
    protocol: *phases
    upgrade:
      images:
        - { name: at-80, version: 0.42.0, behaviours: [ { name: new, sensitivity: 1, from-height: 80 } ] }
        - { name: at-120, version: 0.42.1, behaviours: [ { name: new, sensitivity: 1, from-height: 120 } ] }
      strategy: { name: compiled-height }
      initial:
        - { image: at-120, of: { role: execution, count: 3 } }
        - { image: at-120, of: { role: verification, count: 7 } }

  - <<: *scripted
    name: executors-not-asked
    question: What if all consensus nodes are ready for the new rules, and four execution nodes are not?
    protocol: *phases
    upgrade:
      images:
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: new, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
      strategy: { name: when-ready, share: 80%, within: 100 }
      initial: [ { image: old, of: { role: execution, count: 4 } } ]

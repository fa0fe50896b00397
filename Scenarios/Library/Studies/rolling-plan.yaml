# Which part of the recommended rolling upgrade prevents which harm? See docs/findings/rolling-plan.md.
# Every bug is an assumption: no source gives its probability or size. Without load, a block has one chunk, so a node
# executes 375 chunks in 5 min. The sets of a scenario share their seeds and their window.
format: 2
scenarios:
  - &study
    name: wait-and-stop
    question: Does the wait or the reason to stop protect a rolling upgrade?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 4, access: 1 }
    pipeline: &idle { workload: { rate: 0 } }
    seeds: 1001..1010
    decides: [halt-or-incorrect-seal]
    upgrade-study: &rolls { strategies: [rolling], change: { chunks-affected: 0% }, time-compression: 1 }
    conditions:
      - &state { name: unintended-change, upgrade-study: { change: { bug: { chunks-affected: 1% } } } }
      - { name: start-up-bug, upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 20 } } } }
      - { name: stale-cache, upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 100 } } } }
      - { name: non-determinism, upgrade-study: { change: { bug: { chunks-affected: 1%, share: 50% } } } }
      - name: platform-bug
        upgrade-study: { change: { bug: { chunks-affected: 1%, of: { role: execution, count: 2 } } } }
      - &events { name: events-only, upgrade-study: { change: { bug: { chunks-affected: 1%, difference: events } } } }
    sets:
      - &one-by-one
        name: one-by-one
        upgrade-study:
          rollout: &plan { roles: [execution], waves: one-by-one, wait-for: caught-up, soak: 5m, gate: own-result }
      - { name: wait-exit, upgrade-study: { rollout: { <<: *plan, gate: exit } } }
      - { name: wait-never, upgrade-study: { rollout: { <<: *plan, gate: none } } }
      - &rush { name: rush-compare, upgrade-study: { rollout: { <<: *plan, soak: 0s } } }
      - { name: rush-exit, upgrade-study: { rollout: { <<: *plan, soak: 0s, gate: exit } } }
      - { name: rush-never, upgrade-study: { rollout: { <<: *plan, soak: 0s, gate: none } } }
      - &verified
        <<: *one-by-one
        name: all-require
        pipeline: &all-require { switches: { required-construction-seal-approvals: 1 } }

  - <<: *study
    name: fresh-seeds
    question: Does the wait also protect a rolling upgrade on other seeds?
    seeds: 7001..7005
    sets: [*one-by-one, *rush]

  - <<: *study
    name: together
    question: What if two nodes upgrade together?
    conditions: [*state, *events]
    sets:
      - *one-by-one
      - { name: two-together, upgrade-study: &two { rollout: { <<: *plan, together: 2 } } }
      - { name: two-together-all-require, upgrade-study: *two, pipeline: *all-require }

  - <<: *study
    name: loading-2m
    question: Which comparison works if an execution node loads its state for 2 min?
    pipeline: &loads { <<: *idle, switches: { ledger: in-process } }
    processing: { load-state: 2m }
    conditions: [*state, *events]
    sets:
      - *one-by-one
      - { name: compare-in-blocks, upgrade-study: { rollout: { <<: *plan, gate: true } } }

  - <<: *study
    name: loading-20m
    question: Must operators wait for a node that loads its state for 20 min?
    seeds: 1001..1005
    pipeline: *loads
    processing: { load-state: 20m }
    conditions: [*state, *events]
    sets:
      - *one-by-one
      # A node that is still loading has no result to compare.
      - name: by-the-clock
        upgrade-study:
          rollout: { roles: [execution], waves: one-by-one, wait-for: started, soak: 5m, gate: exit }

  # The order can matter only if a bug outlasts the wait, so these conditions include rare bugs.
  - <<: *study
    name: verifiers
    question: Should verifiers upgrade before or after the execution nodes?
    conditions:
      - *state
      - &rare-state { name: rare-change, upgrade-study: { change: { bug: { chunks-affected: 0.1% } } } }
      - &rare-events
        name: rare-events
        upgrade-study: { change: { bug: { chunks-affected: 0.1%, difference: events } } }
      - { <<: *rare-events, name: rare-events-all-require, pipeline: *all-require }
    sets:
      - name: verifiers-last
        upgrade-study: { rollout: { <<: *plan, roles: [execution, verification], order: verifiers-last } }
      - name: verifiers-first
        upgrade-study: { rollout: { <<: *plan, roles: [execution, verification], order: verifiers-first } }

  - <<: *study
    name: rare
    question: Is a wait of 5 min enough for a bug in 0.1% of chunks?
    seeds: 1001..1020
    conditions: [*rare-state, *rare-events]
    sets: [*one-by-one, *verified]

  # This rollout takes 4.5 h. It stands alone, because a set with a short wait would rule out time compression.
  - <<: *study
    name: rare-long-wait
    question: Is a wait of 4,000 chunks enough for a bug in 0.1% of chunks?
    seeds: 1001..1020
    upgrade-study: { <<: *rolls, time-compression: 5 }
    conditions: [*rare-state, *rare-events]
    sets: [ { name: long-wait, upgrade-study: { rollout: { <<: *plan, soak: 3200s } } } ]

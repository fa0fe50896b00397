# Which rollout plan is safest if the release has a bug?
# It takes about 6 CPU-minutes.
# No source says how likely these bugs are, or how many chunks they affect. Read each result as "if the release has it".
# Not in flow-go: the set protocol-version. The sets that roll need a release that plans no change.
# The second scenario has the plan that we recommend for such a release: run it with '--scenario recommended'.
# A canary misses a bug on other nodes' platform. Try one with 'of: { role: execution, count: 2 }'.
format: 2
scenarios:
  - name: bugs
    question: Which rollout plan is safest if the release has a bug?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, verification: 6, access: 1 }   # keeps the profile's 7 execution nodes
    pipeline: { workload: { rate: 0 } }                # so a block has one chunk
    seeds: 1..10
    decides: [halt-or-incorrect-seal]
    upgrade-study:                                     # 'flowsim schema' describes all keys
      strategies: [hcu]
      change: { chunks-affected: 0% }                  # the planned change
      observe: 6m20s                                   # after the activation, whatever sets you add
    conditions:
      - name: unintended-change
        upgrade-study: { change: { bug: { chunks-affected: 1% } } }
      - name: start-up-bug
        upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 20 } } }
      - name: stale-cache
        upgrade-study: { change: { bug: { chunks-affected: 1%, when: warm, memory: 100 } } }
      - name: non-determinism
        upgrade-study: { change: { bug: { chunks-affected: 1%, share: 50% } } }
    sets:
      - { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }   # Flow's guide
      - { name: protocol-version, upgrade-study: { strategies: [protocol-version] } }
      - { name: staggered, upgrade-study: { strategies: [rolling], rollout: { waves: 7, over: 4m } } }
      - { name: short-canary, upgrade-study: { strategies: [rolling], rollout: { canary: { soak: 10s } } } }
      - { name: long-canary, upgrade-study: { strategies: [rolling], rollout: { canary: { soak: 5m } } } }
      - name: combined
        upgrade-study: { strategies: [rolling], rollout: { waves: 7, over: 4m, canary: { soak: 5m } } }

  # This plan has its own network and a longer window, so its counts are not paired with those above. To pair them,
  # copy its set there. All runs above then last as long as this plan, and take several times as long to simulate.
  - name: recommended
    question: Is it safe to upgrade one execution node at a time, wait, and compare with the seal?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 4, access: 1 }   # mainnet had 5 in February 2026
    pipeline:
      workload: { rate: 0 }
      # switches: { ledger: in-process }               # if execution nodes load their state at a start,
    # processing: { load-state: 20m }                  # and for how long
    seeds: 1..10
    decides: [halt-or-incorrect-seal]
    upgrade-study: { strategies: [rolling], change: { chunks-affected: 0% } }
    conditions:
      - name: unintended-change
        upgrade-study: { change: { bug: { chunks-affected: 1% } } }
      - name: events-only                              # no node exits, so only the comparison finds it
        upgrade-study: { change: { bug: { chunks-affected: 1%, difference: events } } }
    sets:
      # A soak of 4/p chunks finds a bug in a share p of chunks with 98%. Here, 5 min are 375 chunks, for about 1%.
      - name: one-by-one
        upgrade-study:
          strategies: [rolling]
          rollout: { roles: [execution], waves: one-by-one, wait-for: caught-up, soak: 5m, gate: own-result }

# One study for each class of divergence in public reports that FlowSim covers. docs/model.md links the reports.
# Process memory has two: a bug of old processes, and one of new processes.
#   flowsim run Scenarios/Library/Studies/causes.yaml --scenario stale-cache
#
# Each study has its report's mechanism, not its network. All shares, memories and rates are assumptions, so read a
# result as "if the release has this bug".
format: 2
x-base: &base
  profile: mainnet-2026
  nodes: { consensus: 7, collection: 1, execution: 5, verification: 4, access: 1 }
  seeds: 1..10
scenarios:
  - <<: *base
    name: planned-change
    question: What if a new release executes blocks from before the upgrade height?
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 2% }
      verifier-restarts: { before: 0s, after: 10s }
      early: { execution: 1, before: 2m }
  - <<: *base
    name: unintended-change
    question: What if a release that should be compatible changes results?
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 2% } }
  - <<: *base
    name: non-determinism
    question: What if a transaction after the upgrade has another result at each node?
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0%, bug: { chunks-affected: 2%, effect: random-result } }
  - <<: *base
    name: stale-cache
    question: What if a cached program gives another result than a freshly loaded one?
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 1%, when: warm, memory: 100, in: both } }
  - <<: *base
    name: start-up-bug
    question: What if the first block after a start can have another result?
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 20%, when: cold, memory: 1, in: both } }
      restarts: { every: 15m }
  - <<: *base
    name: platform
    question: What if one execution node's platform computes other results?
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 1%, of: { role: execution, count: 1 }, in: both } }

# How the kind of divergence changes the risk of a halt and of an incorrect seal. See docs/findings/other-plans.md.
#
# A release is rolled out during the first minute. Its bug affects 2% of the first 100 blocks, and the rest of the run
# shows what follows. Expected:
#  - state: with two or more execution nodes on each side, consensus nodes exit on the execution fork. If nearly all
#    have the bug, its result is sealed.
#  - events: no execution fork. Sealing follows a side that has two execution nodes.
#  - register: as for the state, and verifiers approve the incorrect result even without the release.
# If all consensus nodes require approvals, a result that the verifiers reject stalls sealing instead.
format: 2
scenarios:
  - &difference
    name: difference
    question: How does the kind of divergence change what a bug does?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 7, verification: 4, access: 1 }
    pipeline: { workload: { rate: 0 }, switches: { ledger: service } }
    seeds: 1..40
    may-halt: true
    duration: { time: 140s }
    divergence-window: 0s..140s
    upgrade:
      images: [ &old { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
      operators: { downtime: 2s }
    grid:
      strategies: &kinds
        - name: state
          upgrade:
            images:
              - *old
              - { name: new, version: 0.41.1, bugs: [ { name: bug, chance: 0.02, below-height: 100 } ] }
        - name: events
          upgrade:
            images:
              - *old
              - name: new
                version: 0.41.1
                bugs: [ { name: bug, chance: 0.02, below-height: 100, difference: events } ]
        - name: register
          upgrade:
            images:
              - *old
              - name: new
                version: 0.41.1
                bugs: [ { name: bug, chance: 0.02, below-height: 100, difference: register } ]
      cases:
        - name: together
          upgrade:
            rollouts:
              - &executors { image: new, of: { role: execution }, from: 2s, window: 1m }
              - { image: new, of: { role: verification }, from: 2s, window: 1m }
        - &old-verifiers { name: executors-only, upgrade: { rollouts: [ *executors ] } }

  - <<: *difference
    name: all-require
    question: Do old verifiers prevent an incorrect seal if all consensus nodes require approvals?
    pipeline: { workload: { rate: 0 }, switches: { ledger: service, required-construction-seal-approvals: 1 } }
    grid: { strategies: *kinds, cases: [ *old-verifiers ] }

# Can operators switch to no approvals without a restart? See docs/findings/hcu.md.
format: 2
scenarios:
  - name: live-approvals
    question: What does a live change to 0 required approvals do to sealing?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 1.6 } }
    seeds: 1..10
    duration: { time: 5m }
    may-halt: true
    conditions:
      - { name: stall-before, faults: [ { crash: { role: verification }, during: 30s.. } ] }
      - { name: stall-after, faults: [ { crash: { role: verification }, during: 150s.. } ] }
    sets:
      - { name: no-change }
      - name: one-node
        set-config: [ { at: 1m, of: { count: 1 }, values: &none { consensus-required-approvals-for-sealing: 0 } } ]
      - { name: all-at-once, set-config: [ { at: 1m, values: *none } ] }
      - { name: all-in-turn, set-config: [ { at: 1m, over: 1m, values: *none } ] }
      - { name: all-but-one, set-config: [ { at: 1m, of: { count: 3 }, values: *none } ] }

  - name: verifiers-lag
    question: Is the change safe while many results wait for their approvals?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 1, execution: 3, verification: 5, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 1.6 } }
    processing: { verify-chunk: 14s }
    seeds: 1..5
    duration: { time: 10m }
    may-halt: true
    sets:
      - { name: no-change }
      - { name: all-in-turn, set-config: [ &all { at: 4m, over: 1m, values: *none } ] }
      - { name: all-but-one, set-config: [ { at: 4m, over: 1m, of: { count: 9 }, values: *none } ] }
      - { name: restored, set-config: [ *all, { at: 7m, values: { consensus-required-approvals-for-sealing: 1 } } ] }

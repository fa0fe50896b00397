# Can operators switch to no approvals without a restart? All nodes require them at first. See docs/findings/hcu.md.
format: 2
scenarios:
  - name: live-approvals
    question: What does a live change to 0 required approvals do to sealing?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: &approvals { clusters: 1, workload: { rate: 1.6 }, switches: { required-construction-seal-approvals: 1 } }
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
    pipeline: *approvals
    processing: { verify-chunk: 14s }
    seeds: 1..5
    duration: { time: 10m }
    may-halt: true
    sets:
      - { name: no-change }
      - { name: all-in-turn, set-config: [ &all { at: 4m, over: 1m, values: *none } ] }
      - { name: all-but-one, set-config: [ { at: 4m, over: 1m, of: { count: 9 }, values: *none } ] }
      - { name: restored, set-config: [ *all, { at: 7m, values: { consensus-required-approvals-for-sealing: 1 } } ] }

  # The first version of Flow's plan for December 2026 (flow-go pull request 8724, at b15326bb) does this on the
  # Foundation's ten consensus nodes. Verifiers restart one to two minutes after the height.
  - name: for-an-hcu
    question: Does it prevent halts if one of nine nodes drops its approvals for the time of an HCU?
    profile: mainnet-2026
    nodes: { consensus: 9, collection: 1, execution: 4, verification: 6, access: 1 }
    pipeline: *approvals
    seeds: 1..8
    duration: { time: 10m }
    may-halt: true
    protocol:
      governance: [ { at: 0s, freeze-period: 10 }, { at: 5s, version-boundary: { height: 200, version: 0.52.0 } } ]
    upgrade:
      strategy: { name: hcu }
      images:
        - { name: old, version: 0.51.0 }
        - { name: new, version: 0.52.0, behaviours: [ { name: fix, sensitivity: 5% } ] }
      operators: { downtime: 10s, swap-delay: 0s }
      releases: [ { image: new, at: 0s } ]
      rollouts: [ { image: new, of: { role: verification }, from: 1s, not-before-height: 275, window: 1m } ]
    sets:
      - { name: no-change }
      - name: one-node
        set-config:
          - { at: 1m, of: { count: 1 }, values: *none }
          - { at: 7m, of: { count: 1 }, values: { consensus-required-approvals-for-sealing: 1 } }

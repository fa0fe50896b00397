# Three other ways to switch execution rules, with the share of consensus nodes that require no approvals in
# mainnet-2026. They are the halts of upgrades-beacon-flag.yaml, upgrades-compiled-height.yaml and
# upgrades-when-ready.yaml. Results: docs/findings/hcu.md.
# Not in flow-go: all three strategies.
format: 2
scenarios:
  - &scripted
    name: flag-when-known
    question: What if each node switches its rules only when it learns that the height has passed?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 12, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service }, without-approvals: 11% }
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
    conditions: [ { name: all-require, pipeline: { switches: { required-construction-seal-approvals: 1 } } } ]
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

# An upgrade at height 80 that three of five verification nodes miss. A correct chunk that the new rules affect, and
# that is assigned only to these three, is rejected, and sealing halts there. The new version has no bug.
#
# Expected:
#  - nobody-acts: 10 % of the chunks are assigned to these three and 10 % are affected, so sealing halts within minutes.
#    Execution nodes agree, and finalization continues.
#  - page-followed: only these three act, following the runbook from 'flowsim brief'. They install the version that the
#    rejected block requires and restore a backup from before the halt, so that they verify it again. Sealing resumes a
#    few minutes after they are alerted.
#
# Scale: 4 consensus nodes, one cluster, 3 execution nodes; operators are alerted 2 min after sealing halts.
format: 2
scenarios:
  - name: nobody-acts
    question: What halts if three of five verification nodes miss an upgrade?
    profile: mainnet-2025
    nodes: &nodes { consensus: 4, collection: 4, execution: 3, verification: 5, access: 1 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 3000, target-view-time: 800ms }
    protocol: &protocol
      staking-views: 2900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.50.0 } }
    upgrade: &upgrade
      images: &images
        - { name: old, version: 0.49.0 }
        - { name: new, version: 0.50.0, behaviours: [ { name: new-rules, sensitivity: 0.1 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: &rollouts
        - { image: new, of: { nodes: [verification-001, verification-002] }, from: 60s, window: 10s }
      operators: &operators { swap-delay: 0s }
    seeds: 1..3
    duration: { time: 900s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: missing-approvals, min: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: sealing-lost, min: 300 }
      - { metric: finality-lost, max: 0 }
  - name: page-followed
    question: Does sealing resume once those three follow the runbook?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *protocol
    upgrade:
      images: *images
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: *rollouts
      operators: *operators
      recovery:
        - when: no-seal
          for: 2m
          diagnosis: 1s
          steps:
            - { act: install, image: new, of: &late { nodes: [verification-003, verification-004, verification-005] } }
            - { act: verify-again, of: *late }
    seeds: 1..3
    duration: { time: 1500s }
    sets: [ { name: base } ]
    expect:
      - { metric: noticed-incidents, min: 1 }
      - { metric: sealing-lost, min: 100, max: 900 }
      - { metric: finality-lost, max: 0 }

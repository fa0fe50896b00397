# Not in flow-go: with 'verifiers: like-execution', verification nodes stop at the height of an HCU.
#
# Operator mistakes during a correctly planned upgrade: early or late nodes of each role, small clusters, an unavailable
# operator, a rollback. Expected, from flow-go's rules:
#  - two-early: two of five execution nodes run the new image. Both sides have two receipts, and chunks are approved
#    individually, even those that descend from an incorrect result. Consensus nodes see two conflicting seals and exit.
#    If such descendants are not approved (two-early-strict), only one side can be sealed and nothing halts.
#  - operator-early: an operator upgrades two of six execution nodes before the boundary. They diverge and are detected.
#  - verifiers-early, verifiers-behind: chunks of old blocks reach verifiers that have only the new rules. They are not
#    approved and never retried, so sealing does not recover by itself.
#  - cluster-of-three: the quorum of three nodes is three, so each restart stalls the cluster. A cluster of four
#    tolerates one.
#  - late-*: outdated nodes exit at activation. Without execution nodes nothing is executed, without verifiers nothing
#    is sealed, and without collection nodes blocks are empty. Finalization continues.
#  - back-to-back: nodes that miss a second boundary stop there too, so none executes under the wrong rules.
#  - boundary-deleted-late: the contract rejects the deletion of a boundary within the freeze period, and all nodes
#    stop.
#  - keys-lost-in-a-wave: a QC needs more than half of the beacon shares, four of seven. The fourth lost key leaves
#    three.
#  - rolled-back-*: an execution node that is rolled back to the old image stops, and does no harm.
format: 2
scenarios:
  - name: two-early
    question: What happens if two of five execution nodes run the new image early and all verifiers are correct?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &calm { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade: &two
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.02 } ] }
      initial: [ { image: new, of: { nodes: [execution-002, execution-003] } } ]
      specified: [ { image: new, from-height: 100000 } ]
      operators: &operators { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: split-execution-forks, min: 1 }
      - { metric: finality-lost, min: 30 }
  - name: two-early-strict
    question: Does that halt the chain if verifiers do not approve descendants of a disputed result?
    profile: mainnet-2025
    nodes: *nodes
    pipeline:
      clusters: 1
      workload: { rate: 0.5 }
      switches: { ledger: service, descendant-approval: false }
    epoch: *epoch
    protocol: *calm
    upgrade: *two
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: split-execution-forks, min: 1 }
      - { metric: diverged-executors, min: 2 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: operator-early
    question: How is it detected if an operator upgrades both of its execution nodes before the boundary?
    profile: mainnet-2025
    nodes: five-operators.csv
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: *epoch
    protocol: &at-200
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 200, version: 0.42.0 } }
    upgrade:
      images: &every-chunk
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      rollouts: [ { image: new, of: { operator: operator-a, role: execution }, from: 40s, by: operator } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 260s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgraded-early-starts, min: 2 }
      - { metric: upgraded-early-exposed, min: 2 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: verifiers-early
    question: Does sealing recover if all verification nodes upgrade 40 s before the boundary?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: &at-120
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 120, version: 0.42.0 } }
    upgrade: &early-verifiers
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.2 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: [ { image: new, of: { role: verification }, from: 40s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: missing-approvals, min: 1 }
      - { metric: sealing-lost, min: 100 }
      - { metric: finality-lost, max: 0 }
  - name: verifiers-behind
    question: Does sealing recover if verification nodes upgrade at the boundary while a minute behind?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { verify-chunk: 20s }
    epoch: *epoch
    protocol: *at-120
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.2 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: [ { image: new, of: { role: verification }, from: 105s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: missing-approvals, min: 1 }
      - { metric: sealing-lost, min: 60 }
      - { metric: finality-lost, max: 0 }
  - name: cluster-of-three
    question: Can a cluster of three collection nodes be restarted one by one without a stall?
    profile: mainnet-2025
    nodes: { consensus: 7, collection: 3, execution: 5, verification: 6, access: 3 }
    pipeline: *pipeline
    epoch: *epoch
    protocol: *calm
    upgrade: &patch
      images: [ { name: old, version: 0.41.0 }, { name: patch, version: 0.41.1 } ]
      rollouts: [ { image: patch, of: { role: collection }, from: 20s, window: 150s, max-offline: 34% } ]
      operators: { downtime: 20s }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: cluster-quorum-losses, min: 1 }
      - { metric: finality-lost, max: 0 }
  - name: cluster-of-four
    question: Can a cluster of four collection nodes be restarted one by one without a stall?
    profile: mainnet-2025
    nodes: { consensus: 7, collection: 4, execution: 5, verification: 6, access: 3 }
    pipeline: *pipeline
    epoch: *epoch
    protocol: *calm
    upgrade: *patch
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: cluster-quorum-losses, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: late-collection
    question: What halts at activation if no collection node has upgraded?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: &version-120
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 120 } } ]
    upgrade:
      images: &versions
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { role: collection } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: outdated-stops, min: 4 }
      - { metric: cluster-quorum-losses, min: 1 }
      - { metric: finality-lost, max: 0 }
  - name: late-execution
    question: What halts at activation if no execution node has upgraded?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *version-120
    upgrade:
      images: *versions
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { role: execution } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: outdated-stops, min: 5 }
      - { metric: execution-lost, min: 70 }
      - { metric: sealing-lost, min: 70 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: late-verification
    question: What halts at activation if no verification node has upgraded?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *version-120
    upgrade:
      images: *versions
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { role: verification } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: outdated-stops, min: 12 }
      - { metric: execution-lost, max: 0 }
      - { metric: sealing-lost, min: 70 }
      - { metric: finality-lost, max: 0 }
  - name: back-to-back
    question: Does a node use the wrong rules if a third of the operators miss two boundaries two minutes apart?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
        - { at: 140s, version-boundary: { height: 230, version: 0.43.0 } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
        - { name: newest, version: 0.43.0, behaviours: [ { name: pricing, sensitivity: 1 } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s }, { image: newest, at: 190s } ]
      operators:
        downtime: 10s
        swap-delay: { lognormal: { median: 20s, sigma: 0.6 } }
        asleep: 35%
        asleep-delay: 60s
    seeds: 1..3
    duration: { time: 450s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: outdated-stops, min: 10 }
      - { metric: upgrades-passed, min: 2, max: 2 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: rolled-back-height
    question: What happens to an execution node that rolls back to the old image after the boundary?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images: *every-chunk
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 170s, image: old } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 260s }
    sets: [ { name: base } ]
    expect:
      - { metric: exposed-restarts, max: 0 }
      - { metric: manifest-restarts, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: rolled-back-version
    question: What happens to an execution node that rolls back after a protocol version has activated?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *version-120
    upgrade:
      images: *versions
      strategy: { name: protocol-version }
      mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 150s, image: old } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 1 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: execution-lost, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: boundary-deleted-late
    question: Do nodes still stop if governance deletes the boundary at the last moment?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
        - { at: 55s, delete-boundary: 80 }
    upgrade:
      images: *every-chunk
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: outdated-stops, min: 17, max: 17 }
      - { metric: finality-lost, max: 0 }
  - name: keys-lost-in-a-wave
    question: When does the chain halt if five of seven consensus nodes lose their beacon keys one by one?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      require-beacon-key: false
    faults:
      - { crash: { nodes: [consensus-001] }, during: 40s..45s, loses: keys }
      - { crash: { nodes: [consensus-002] }, during: 60s..65s, loses: keys }
      - { crash: { nodes: [consensus-003] }, during: 80s..85s, loses: keys }
      - { crash: { nodes: [consensus-004] }, during: 100s..105s, loses: keys }
      - { crash: { nodes: [consensus-005] }, during: 120s..125s, loses: keys }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: longest-finality-gap, min: 100 }

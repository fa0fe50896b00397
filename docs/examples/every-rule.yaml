# Every rule a little: small networks in trouble, one of each kind, so that a change of the program shows somewhere.
# For `flowsim check` every night. 15 CPU-seconds in all.
#
# Its ten runs detect all 30 one-line changes of FlowSim's mutation tests: 14 protocol bugs, 6 metric bugs and 10
# reversions to older flow-go rules. The file was written to catch those changes, so it may miss others.
# PlantedChangeTests repeats this in half an hour, with FLOWSIM_CASES=all.
format: 2
scenarios:
  - name: leaders-away
    question: What do timeouts do while leaders are away?
    profile: mainnet-2024
    nodes: { consensus: 9, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 200, target-view-time: 800ms }
    faults:
      - { crash: { role: consensus, count: 3 }, during: 20s..70s }            # no quorum: the chain halts
      - { crash: { role: consensus, count: 2 }, during: 80s..130s }
      - { loss: 2%, during: 130s..150s }
    seeds: 1..2
    duration: { epochs: 1 }
    sets: [ { name: shipped } ]

  - name: liars
    question: What do Byzantine nodes do?
    profile: mainnet-2024
    nodes: { consensus: 12, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 150, target-view-time: 800ms }
    liars:
      - { late-leader: { role: consensus, count: 1 } }
      - { vote-withholder: { role: consensus, count: 1 } }
      - { twins: { role: consensus, count: 1 }, twin-region: eu-west-1 }
    seeds: 1..1
    duration: { epochs: 1 }
    sets: [ { name: shipped } ]

  - name: ahead
    question: When is a network back on schedule that was ahead of it?
    profile: mainnet-2024
    nodes: { consensus: 6, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 120, target-view-time: 800ms, behind-schedule: -2s }
    faults: [ { loss: 1%, during: 1s..2s } ]
    seeds: 1..1
    duration: { epochs: 1 }
    sets: [ { name: no-integral, constants: { KI: 0 } } ]

  - name: next-epoch
    question: How do transactions fare while an epoch begins?
    profile: mainnet-2025
    nodes: &small { consensus: 6, collection: 6, execution: 4, verification: 6, access: 2 }
    pipeline: { clusters: 2, workload: { rate: 1, scripts: 0.1 }, switches: { ledger: service } }
    epoch: { views: 260, target-view-time: 800ms }
    protocol:
      staking-views: 20
      dkg-phase-views: 50
      safety-threshold: 30
      extension-views: 100
      members: [ { of: { role: consensus, count: 1 }, joins: 1 } ]
      governance:
        - { at: 40s, eject: { nodes: [verification-006] } }
    faults: [ { crash: { role: execution, count: 1 }, during: 60s..90s } ]
    seeds: 1..1
    duration: { time: 240s }
    sets: [ { name: shipped } ]

  - name: no-next-epoch
    question: What if the next epoch is not ready in time?
    profile: mainnet-2025
    nodes: *small
    pipeline: { clusters: 1, workload: { rate: 0.5 } }
    epoch: { views: 150, target-view-time: 800ms }
    protocol: { staking-views: 20, dkg-phase-views: 10, safety-threshold: 20, extension-views: 60 }
    seeds: 1..1
    duration: { time: 180s }
    sets: [ { name: shipped } ]

  - name: new-image
    question: What if execution nodes get a new image at a height, and it is wrong now and then?
    profile: mainnet-2025
    may-halt: true
    nodes: *small
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 10s, version-boundary: { height: 70, version: 0.42.0 } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          behaviours: [ { name: metering, sensitivity: 1 } ]
          bugs: [ { name: slip, chance: 0.02 } ]
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      operators: { downtime: 5s, swap-delay: 5s }
    seeds: 1..2
    duration: { time: 150s }
    sets: [ { name: shipped } ]

  - name: new-rules
    question: What if everybody changes the rules at a view, one node after the other before?
    profile: mainnet-2025
    may-halt: true
    nodes: *small
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 150 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
          bugs: [ { name: slip, chance: 0.02, protocol-version: 2 } ]
      strategy: { name: protocol-version }
      rollouts:
        - { image: new, of: { role: consensus }, from: 20s, window: 40s, max-offline: 20% }
        - { image: new, of: { role: execution }, from: 20s, window: 40s, max-offline: 34% }
        - { image: new, of: { role: verification }, from: 20s, window: 40s, max-offline: 34% }
      operators: { downtime: 5s }
    seeds: 1..2
    duration: { time: 150s }
    sets: [ { name: shipped } ]

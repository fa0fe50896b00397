# Upgrade incidents on other networks, reproduced under Flow's protocol. Expected:
#  - too-few-back: all nodes stop at an agreed view for a swap, and 40 % of the operators are unavailable (Cosmos
#    chains: Persistence had barely 75 % back with 67 % required; Paloma lost a third). Finalization waits for a quorum.
#  - old-verifier: one verifier is too old for a newly enabled feature (Kusama, 2025-05-09: about 40 of 1,000 validators
#    disputed every block, and finality stalled for hours). Flow's verifiers can only withhold approval, so the others
#    keep sealing live.
#  - old-cluster: outdated collection nodes exit when the format changes (Polkadot, 2026-03-23: 5 of 37 parachains).
#    Their cluster halts; the other stays live.
#  - restarts-in-key-generation-*: consensus nodes restart one by one during the DKG and lose their DKG state (Sui,
#    2026-05-29: a restart left too few participants). More than 70 % must agree on the key, 15 of 20. The DKG succeeds
#    with 20 % restarted; with 30 % it fails and triggers epoch fallback mode (EFM). 'flowsim plan' warns of both.
format: 2
scenarios:
  - name: too-few-back
    question: How long is the network down if 40 % of the operators are unavailable when all nodes must upgrade?
    may-halt: true
    profile: mainnet-2025
    nodes: { consensus: 10, collection: 6, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &version-120
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 120 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
      releases: [ { image: new, at: 0s } ]
      operators:
        downtime: 10s
        swap-delay: { lognormal: { median: 20s, sigma: 0.6 } }
        asleep: 40%
        asleep-delay: 240s
    seeds: 1..3
    duration: { time: 500s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 36 }
      - { metric: consensus-quorum-losses, min: 1 }
      - { metric: finality-lost, min: 10, max: 330 }
      - { metric: exposed-restarts, max: 0 }
  - name: old-verifier
    question: Can one outdated verification node halt the network?
    profile: mainnet-2025
    nodes: { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: *pipeline
    epoch: *epoch
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images:
        - { name: new, version: 0.42.0 }
        - { name: old, version: 0.41.0, behaviours: [ { name: old-rules, sensitivity: 1 } ] }
      initial: [ { image: old, of: { nodes: [verification-003] } } ]
      reference: specified
      operators: { downtime: 10s }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: missing-approvals, max: 0 }
      - { metric: sealing-lost, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: old-cluster
    question: What halts when the format changes and one cluster's collection nodes were never upgraded?
    profile: mainnet-2025
    nodes: { consensus: 7, collection: 8, execution: 5, verification: 12, access: 3 }
    pipeline: { clusters: 2, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: *epoch
    protocol: *version-120
    upgrade:
      images:
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [collection-001, collection-003, collection-005, collection-007] } } ]
      operators: { downtime: 10s }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 4 }
      - { metric: cluster-quorum-losses, min: 1 }
      - { metric: finality-lost, max: 0 }
  - name: restarts-in-key-generation-few
    question: Does the next epoch start if 20 % of the consensus nodes restart one by one during the DKG?
    profile: mainnet-2025
    nodes: &twenty { consensus: 20, collection: 4, execution: 4, verification: 6, access: 3 }
    pipeline: *pipeline
    epoch: &keys { views: 700, target-view-time: 800ms }
    protocol: &phases { staking-views: 300, dkg-phase-views: 80, safety-threshold: 60, extension-views: 200 }
    upgrade:
      images: &patch [ { name: old, version: 0.41.0 }, { name: patch, version: 0.41.1 } ]
      rollouts:
        - { image: patch, of: { role: consensus, share: 20% }, from: 250s, window: 160s, max-offline: 10% }
      operators: { downtime: 10s }
    seeds: 1..3
    duration: { time: 600s }
    sets: [ { name: base } ]
    expect:
      - { metric: dkg-success, min: 1 }
      - { metric: fallback-time, max: 0 }
  - name: restarts-in-key-generation-many
    question: Does the next epoch start if 30 % of the consensus nodes restart during the DKG?
    profile: mainnet-2025
    nodes: *twenty
    pipeline: *pipeline
    epoch: *keys
    protocol: *phases
    upgrade:
      images: *patch
      rollouts:
        - { image: patch, of: { role: consensus, share: 30% }, from: 250s, window: 160s, max-offline: 10% }
      operators: { downtime: 10s }
    seeds: 1..3
    duration: { time: 600s }
    sets: [ { name: base } ]
    expect:
      - { metric: dkg-success, max: 0 }
      - { metric: fallback-time, min: 60 }
      - { metric: finality-lost, max: 0 }

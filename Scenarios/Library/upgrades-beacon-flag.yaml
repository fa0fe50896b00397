# Upgrades by feature flag: images contain the old and the new rules, and version beacons select them. flow-go has the
# lookup, but no rule uses it yet. Expected, from its code (minimum_required_version.go):
#  - flag-at-height: as documented there, the new rules apply from the boundary. No node stops or diverges.
#  - flag-when-known: as implemented, a node uses the first entry of the latest beacon that it knows. That becomes the
#    new version when the boundary's own beacon is sealed, about ten blocks later. Execution nodes run ahead of
#    finalization and verification nodes behind it, so they apply different rules to the blocks in between. Verifiers
#    reject those chunks and never retry, so sealing halts permanently.
#
# Scale: as in upgrades-at-heights.yaml; the new rules affect every chunk.
format: 2
scenarios:
  - name: flag-at-height
    question: How much downtime does an upgrade cause if an on-chain flag switches the rules at a height?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &boundary-100
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 50s, version-boundary: { height: 100, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: both, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1, from-version: 0.42.0 } ] }
      strategy: { name: beacon-flag, flips: at-height }
      # Waiting for each node to catch up would take the rollouts past the boundary.
      rollouts: &before
        - { image: both, of: { role: execution }, from: 5s, window: 30s, max-offline: 20%, wait-for: started }
        - { image: both, of: { role: verification }, from: 5s, window: 30s, max-offline: 20%, wait-for: started }
      operators: &operators { downtime: 5s }
    seeds: 1..3
    duration: { time: 180s }
    sets: [ { name: base } ]
    expect:
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: missing-approvals, max: 0 }
      - { metric: execution-lost, max: 0 }
      - { metric: sealing-lost, max: 5 }   # a verifier that restarts in the rollout can delay a seal
  - name: flag-when-known
    question: What happens if each node switches only when it learns that the height has passed?
    may-halt: true
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *boundary-100
    upgrade:
      images: *images
      strategy: { name: beacon-flag, flips: when-known }
      rollouts: *before
      operators: *operators
    seeds: 1..3
    duration: { time: 180s }
    sets: [ { name: base } ]
    expect:
      - { metric: unnoticed-wrong-seals, min: 5 }
      - { metric: sealing-lost, min: 30 }
      - { metric: finality-lost, max: 0 }

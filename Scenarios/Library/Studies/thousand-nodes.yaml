# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# 200 nodes in each of the five roles go through a DKG, an epoch switchover and a staged upgrade.
#
# Consensus, collection and access nodes restart with the new image in three waves, after the DKG and across the
# switchover. Execution and verification nodes stop at a version boundary in the new epoch and continue with the new
# image (a height-coordinated upgrade). Expected: the DKG succeeds, the epoch switches, the boundary is passed, sealing
# resumes and no node diverges.
#
# Scale: only durations are shortened. An epoch has 210 views instead of 756,000, with a staking phase of 60, DKG phases
# of 30 and a safety threshold of 20; a restart takes 5 s. There is one transaction per second. One seed shows that a
# network of this size runs; it estimates no rate.
#
# A verification node stops only when it is assigned a chunk beyond the boundary. With 200 of them that takes minutes,
# so a shorter run ends before the last one has restarted.
format: 2
scenarios:
  - name: thousand-nodes
    question: Does a network of 1,000 nodes stay live through an epoch switchover and a staged upgrade?
    profile: hundreds-each
    nodes: { consensus: 200, collection: 200, execution: 200, verification: 200, access: 200 }
    network: { broadcast: gossip }
    pipeline: { workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 210, target-view-time: 800ms }
    protocol:
      staking-views: 60
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 220, version: 0.42.0 } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.1 } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      rollouts:
        - { image: new, of: { role: consensus }, from: 145s, window: 10s, max-offline: 20%, wait-for: started,
            waves: &waves [ { share: 10%, soak: 5s }, { share: 40%, soak: 5s }, { rest: true } ] }
        - { image: new, of: { role: collection }, from: 145s, window: 10s, max-offline: 20%, wait-for: started,
            waves: *waves }
        - { image: new, of: { role: access }, from: 145s, window: 10s, max-offline: 20%, wait-for: started,
            waves: *waves }
      operators: { downtime: 5s, swap-delay: 5s }
    seeds: 1
    duration: { time: 310s }
    sets: [ { name: base } ]
    expect:
      - { metric: dkg-success, min: 1 }
      - { metric: epoch-switchovers, min: 1 }
      - { metric: upgrades-passed, min: 1 }
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: diverged-executors, max: 0 }

# The upgrade run of `flowsim bench`: 409 nodes for 620 s, with an epoch switchover, joining nodes, a staged rollout, a
# version boundary, restarts and two restores from backup.
# Changing it makes benchmarks of different builds incomparable.
format: 2
scenarios:
  - name: staged
    question: Which nodes diverge in a height-coordinated upgrade?
    profile: mainnet-2025
    network: { broadcast: direct }
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }   # a restored node must be back within the run
    epoch: { views: 400, target-view-time: 800ms }
    protocol:
      staking-views: 150
      dkg-phase-views: 40
      safety-threshold: 30
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 540, version: 0.42.0 } }
      members:
        - { of: { role: consensus, share: 10% }, joins: 1 }
        - { of: { role: collection, share: 10% }, joins: 1 }
        - { of: { role: execution, count: 1 }, joins: 1 }
        - { of: { role: verification, share: 10% }, joins: 1 }
        - { of: { role: access, share: 10% }, joins: 1 }
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.01 } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      rollouts:
        - { image: new, of: { role: consensus }, from: 240s, window: 40s, max-offline: 25%, wait-for: started,
            waves: &waves [ { share: 25%, soak: 20s }, { share: 40%, soak: 20s }, { rest: true } ] }
        - { image: new, of: { role: collection }, from: 240s, window: 40s, max-offline: 25%, wait-for: started,
            waves: *waves }
        - { image: new, of: { role: access }, from: 240s, window: 40s, max-offline: 25%, wait-for: started,
            waves: *waves }
      mistakes:
        - { act: restore-backup, of: { role: execution, count: 1 }, at: 520s, backup: 350s, image: new }
        - { act: restore-backup, of: { role: verification, count: 1 }, at: 520s, backup: 350s, image: new }
      operators: { downtime: 10s, swap-delay: 20s, execution-crash-every: 30m, verification-crash-every: 30m,
        consensus-crash-every: 30m, collection-crash-every: 30m, access-crash-every: 30m }
    seeds: 1..3
    duration: { time: 620s }
    sets: [ { name: hcu } ]

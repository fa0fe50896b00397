# Which nodes diverge in one scripted upgrade, and who detects it?
format: 2
scenarios:
  - name: upgrade
    question: Does an execution node diverge if it is restored from a pre-upgrade backup with the new image?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 4, execution: 4, verification: 5, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1.6 }, switches: { ledger: service } }
    epoch: { views: 600, target-view-time: 800ms }
    protocol:                                                      # epochs and upgrades follow on-chain service events
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:                                                  # announces the version boundary
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }   # changes every chunk
      strategy: { name: hcu }                                      # 'flowsim schema' lists all strategies
      drain: { window: 10s }                                       # verifiers restart once the old blocks are sealed
      releases: [ { image: new, at: 0s } ]                         # nodes that stop as outdated get this image
      mistakes:                                                    # operator errors
        - { act: restore-backup, of: { nodes: [execution-003] }, at: 140s, backup: 40s, image: new }
      operators: { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..2
    duration: { time: 260s }
    sets: [ { name: base } ]

# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# Images that migrate the database: is a rollback possible, and what does a missed migration do? An image with `schema:
# 1` reads only the new schema. For the downtime of a migration see Studies/migration.yaml.
#
# Expected:
#  - no-way-back: the old image cannot start after the migration, and the node stays offline.
#  - way-back-with-backup: it starts from a backup, stops at the boundary again, and migrates again.
#  - forgotten: no version check catches the node, as its image has the right version. Its check against the seals does.
#  - forgotten-by-two: two of five nodes agree on a diverged state, so two conflicting results each get two receipts
#    and consensus nodes halt on the execution fork. The two nodes notice only if a seal contradicts them before that.
format: 2
scenarios:
  - name: no-way-back
    question: Can an execution node roll back to the old image after its database was migrated?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &at-80
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images: &at-height
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, schema: 1, behaviours: &metering [ { name: metering, sensitivity: 1 } ] }
      strategy: &like-execution { name: hcu, verifiers: like-execution }
      releases: &out [ { image: new, at: 0s } ]
      mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 170s, image: old } ]
      operators: &operators
        downtime: 10s
        swap-delay: { lognormal: { median: 20s, sigma: 0.6 } }
        execution-migration: 20s
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: refused-starts, min: 1, max: 1 }
      - { metric: manifest-restarts, max: 0 }
  - name: way-back-with-backup
    question: Can it roll back with a backup from before the migration?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: *epoch
    protocol: *at-80
    upgrade:
      images: *at-height
      strategy: *like-execution
      releases: *out
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 170s, backup: 50s, image: old } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: refused-starts, max: 0 }
      - { metric: manifest-restarts, max: 0 }
  - name: forgotten
    question: How is a missed migration detected if it affects one chunk in 20?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-80
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, schema: 1, behaviours: *metering }
        - { name: unmigrated, version: 0.42.0, behaviours: *metering, bugs: [ { name: old-data, chance: 0.05 } ] }
      strategy: *like-execution
      releases: *out
      mistakes: [ { act: forget-migration, of: { nodes: [execution-003] }, at: 0s, image: unmigrated } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 300s }
    sets: [ { name: base } ]
    expect:
      - { metric: manifest-restarts, min: 1 }
      - { metric: diverged-executors, min: 1 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: forgotten-by-two
    question: What happens if two of five operators miss the migration?
    may-halt: true
    profile: mainnet-2025
    network: { broadcast: direct }   # the expectations hold for the blocks that these seeds then give
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-80
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, schema: 1, behaviours: *metering }
        - { name: unmigrated, version: 0.42.0, behaviours: *metering, bugs: [ { name: old-data, chance: 0.05 } ] }
      strategy: *like-execution
      releases: *out
      mistakes: [ { act: forget-migration, of: { role: execution, share: 40% }, at: 0s, image: unmigrated } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 300s }
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-nodes, min: 2 }
      - { metric: execution-forks, min: 1 }
      - { metric: finality-lost, min: 50 }

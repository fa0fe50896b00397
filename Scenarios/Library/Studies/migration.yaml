# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# The downtime of a database migration, by strategy. An image with `schema: 1` reads only the new schema. An execution
# node takes 40 s to migrate (an assumption, scaled to a run of minutes); other roles take no time. The old image has
# its own behaviours, so that the new one executes as specified from the change onwards.
#
# Expected: at a height all execution nodes stop together, so the pause grows by the whole migration. With a protocol
# version or a rolling upgrade, nodes migrate before activation, two of five at a time. Execution then pauses
# only while the first two catch up, as the rollout does not wait for that.
format: 2
scenarios:
  - name: migration
    question: How much downtime does a 40 s migration cause, by strategy?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      operators: { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..5
    duration: { time: 330s }
    sets: [ { name: base } ]
    grid:
      role: execution
      sensitivities: [1]
      strategies:
        - name: hcu
          protocol:
            governance:
              - { at: 1s, freeze-period: 10 }
              - { at: 20s, version-boundary: { height: 250, version: 0.42.0 } }
          upgrade:
            images:
              - { name: old, version: 0.41.0, behaviours: [ { name: former, sensitivity: 1 } ] }
              - { name: new, version: 0.42.0, schema: 1 }
            strategy: { name: hcu, verifiers: like-execution }
            releases: [ { image: new, at: 0s } ]
        - name: protocol-version
          protocol: { governance: [ { at: 20s, protocol-version: { version: 3, view: 250 } } ] }
          upgrade:
            images:
              - name: new
                version: 0.42.0
                schema: 1
                protocol-versions: [0, 3]
                behaviours: [ { name: former, sensitivity: 1, protocol-version: 2 } ]
              - name: old
                version: 0.41.0
                protocol-versions: [0, 2]
                behaviours: [ { name: former, sensitivity: 1 } ]
            strategy: { name: protocol-version }
            initial: [ { image: old, of: { role: execution } } ]
            rollouts: &two-at-a-time
              - { image: new, of: { role: execution }, from: 10s, max-offline: 40%, wait-for: started }
        - name: rolling
          upgrade:
            images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1, schema: 1 } ]
            strategy: { name: rolling }
            rollouts: *two-at-a-time
      cases:
        - { name: without }
        - { name: with, upgrade: { operators: { execution-migration: 40s } } }
      scoreboard:
        - { name: execution goes on without a migration, all: [ { case: without, metric: execution-lost, max: 2 } ] }
        - { name: execution goes on with a migration, all: [ { case: with, metric: execution-lost, max: 2 } ] }

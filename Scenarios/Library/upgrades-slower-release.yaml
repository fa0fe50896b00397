# A staged rollout of a release with the same rules and its own processing times. The answer compares finalization time
# and sealing lag before and after the rollout. Expected:
#  - slower-release: blocks finalize later and the sealing lag is a few blocks longer, but steady.
#  - release-cannot-keep-up: a block takes longer to execute than a view lasts, so the lag grows without bound.
format: 2
scenarios:
  - name: slower-release
    question: What does a slower release cost once all nodes run it?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 4, verification: 6, access: 2 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: slower
          version: 0.41.1
          processing: { validate: 2x, execute-block: 600ms, verify-chunk: 1500ms }
          start-up: 3s
      rollouts: &rollouts
        - image: slower
          from: 50s
          window: 10s
          max-offline: 50%
          wait-for: started   # a node that cannot keep up never catches up, and would stop the rollout
          waves: [ { share: 25% }, { rest: true } ]
      operators: &operators { downtime: 2s }
    seeds: 1..5
    duration: { time: 280s }
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-nodes, max: 0 }
      - { metric: sealing-lag-max, max: 60 }
  - name: release-cannot-keep-up
    question: Does sealing keep up if a block takes 1.2 s to execute?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: slower, version: 0.41.1, processing: { execute-block: 1200ms } }
      rollouts: *rollouts
      operators: *operators
    seeds: 1..3
    duration: { time: 280s }
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-nodes, max: 0 }
      - { metric: sealing-lag-max, min: 50 }

# At what load does sealing fall behind, and how soon does it recover?
format: 2
scenarios:
  - name: load
    question: At what load does sealing fall behind, and how soon does it recover from a one-minute burst?
    profile: mainnet-2026                              # its processing times are assumed: put yours under 'processing'
    nodes: { consensus: 4, collection: 4, execution: 2, verification: 10, access: 1 }
    pipeline: { workload: { rate: 2 } }                # transactions per second outside the burst
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..8
    duration: { time: 200s }                           # long enough for the backlog to drain
    sets:
      - { name: burst-60, pipeline: { workload: { steps: [ { rate: 60, during: 20s..80s } ] } } }
      - { name: burst-100, pipeline: { workload: { steps: [ { rate: 100, during: 20s..80s } ] } } }
      - { name: burst-150, pipeline: { workload: { steps: [ { rate: 150, during: 20s..80s } ] } } }

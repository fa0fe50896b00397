format: 2
scenarios:
  - name: tiny
    question: Which release is safer to roll out?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    network: { broadcast: direct }
    seeds: 1..8
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 100% }
      rollout: { waves: 2, over: 2m }
    sets:
      - { name: plain }
      - { name: crashing, upgrade-study: { change: { bug: { chunks-affected: 100%, effect: crash } } } }

format: 2
scenarios:
  - name: tiny
    question: Which release seals sooner?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    network: { broadcast: direct }
    seeds: 1..5
    upgrade-study:
      strategies: [hcu]
      drain: { window: 10s }
      change: { chunks-affected: 100% }
      rollout: { waves: 2, over: 1m }
    sets:
      - { name: plain }
      - { name: crashing, upgrade-study: { change: { bug: { chunks-affected: 100%, effect: crash } } } }
    decides: [seal-after-execution-p50]
    limits: [ { metric: seal-after-execution-p50, max: 10 } ]
    expect: [ { metric: execution-paused, max: 60 } ]

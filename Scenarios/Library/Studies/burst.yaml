# Collection nodes shrink their collections when sealing lags. Results: docs/findings/sealing.md.
# Execution's capacity of 73 transactions per second follows from the profile's assumed processing times.
format: 2
scenarios:
  - &burst
    name: burst
    question: Does the throttle help after five minutes at 3.4 times the capacity of execution?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 8, execution: 3, verification: 10, access: 2 }
    epoch: { views: 10000, target-view-time: 800ms }
    pipeline: { workload: { rate: 2, steps: [ { rate: 250, during: 60s..360s } ] } }
    duration: { time: 1400s }
    warmup-views: 40
    conditions:
      - { name: finalized-references, pipeline: { switches: { reference-block: finalized } } }
    decides: [load-recovery, sealing-lag-max, tx-expired]
    seeds: 9301..9308
    sets:
      - name: shipped
      - &no-throttle
        name: no-throttle
        pipeline:
          switches:
            collection-builder-rate-limiter-min-sealing-lag: 100000
            collection-builder-rate-limiter-max-sealing-lag: 100000
      - name: halve-from-30
        pipeline:
          switches:
            collection-builder-rate-limiter-min-sealing-lag: 30
            collection-builder-rate-limiter-halving-interval: 30

  # The load and execution's capacity are both scaled down about 20 times, to save computing time.
  - <<: *burst
    name: long-overload
    question: Does the default throttle help if 30 min of load exceed the capacity of slow execution nodes?
    nodes: { consensus: 4, collection: 3, execution: 2, verification: 4, access: 1 }
    processing: { execute-transaction: 240ms }
    pipeline: { workload: { rate: 0.1, steps: [ { rate: 12.5, during: 60s..1860s } ] } }
    duration: { time: 6600s }
    seeds: 9301..9302
    sets:
      - name: shipped
      - *no-throttle

format: 2
scenarios:
  - name: repaired
    question: What happens?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0 } }
    processing: { load-state: 8s }
    seeds: 1..1
    epoch: { views: 3000, target-view-time: 800ms }
    duration: 10m
    may-halt: true
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.1 } ] }
      initial: [ { image: new, of: { role: execution, count: 1 } } ]
      specified: [ { image: new, from-height: 100000 } ]
      operators: { downtime: 5s, swap-delay: 5s }
      recovery:
        - when: no-seal
          for: 1m
          diagnosis: 10s
          steps: [ { act: install, image: old }, { act: roll-back } ]

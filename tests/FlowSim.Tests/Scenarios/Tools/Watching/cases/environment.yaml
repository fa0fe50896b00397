# A control that was moved holds for every set, also at its first value, and a share stays a share.
format: 2
scenarios:
  - name: sizes
    question: Which network size stays healthy with nodes offline?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 150, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..8
    duration: { epochs: 1 }
    limits: [ { metric: symptoms, max: 0 } ]
    decides: [wait-to-finality-p50]
    sets:
      - name: ten
      - { name: thirty, consensus-nodes: 30 }
  - name: compare
    question: Does a longer timeout help when 10% of nodes are offline?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 200, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..8
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50]
    sets:
      - name: shipped
      - name: longer
        flags: --hotstuff-min-timeout=2s
        faults: [ { slow-link: { extra: 20ms }, during: 0s.. } ]
  - name: load
    question: Load
    profile: mainnet-2026
    nodes: { consensus: 6, collection: 3, execution: 2, verification: 4, access: 1 }
    pipeline: { workload: { rate: 80 } }
    epoch: { views: 80, target-view-time: 800ms }
    seeds: 1..8
    duration: { epochs: 1 }
    decides: [tx-seal-p50]
    sets:
      - name: shipped
      - { name: light, KD: 2.9, pipeline: { workload: { rate: 5 } } }

# The protocol runtime by committee size. The working group published 827 ms for April and May 2023 (2024-03-28), when
# signature checks were slower and the committee was larger. No value is published for seven nodes. The value for 94
# nodes is fitted (fit-mainnet-2024.yaml). Metric: protocol-runtime. Large committees have shorter epochs here, since
# simulation time is quadratic in the number of nodes and the metric hardly varies between runs.
format: 2
scenarios:
  - name: mainnet-2024-7
    question: What is the protocol runtime of 7 nodes?
    profile: mainnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
  - name: mainnet-2024-94
    question: What is the protocol runtime of 94 nodes?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
  - name: mainnet-2024-202
    question: What is the protocol runtime of 202 nodes?
    profile: mainnet-2024
    nodes: { consensus: 202, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 600, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
  - name: testnet-2024
    question: What is the protocol runtime of seven nodes in one region?
    profile: testnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
  - name: mainnet-2023
    question: What is the protocol runtime of the committee of 2023?
    profile: mainnet-2023-april
    nodes: { consensus: 122, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 600, target-view-time: 1250ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }

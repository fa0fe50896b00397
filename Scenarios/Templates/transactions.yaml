# How long do transactions take to be sealed?
format: 2
scenarios:
  - name: transactions
    question: How long does a transaction take to be sealed, also with two verification nodes offline?
    profile: mainnet-2026                              # has clients, execution and sealing
    nodes: { consensus: 20, collection: 6, execution: 4, verification: 10, access: 3 }
    pipeline: { workload: { rate: 2 } }                # transactions per second
    epoch: { views: 250, target-view-time: 800ms }
    seeds: 1..8
    duration: { epochs: 1 }
    decides: [tx-seal-p50]                             # what a client sees, up to the seal
    conditions:
      - name: verifiers-offline
        faults: [ { crash: { role: verification, count: 2 }, during: 0s.. } ]
    sets: [ { name: shipped } ]                        # add a second set to compare, as in 'flowsim new compare'

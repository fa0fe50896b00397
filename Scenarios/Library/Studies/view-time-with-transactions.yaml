# What degrades first as views get shorter?
# The committee has 30 nodes. Mainnet's 94 have a longer protocol runtime, and miss the deadline at longer view times.
format: 2
scenarios:
  - name: view-time-with-transactions
    question: How short can views get before sealing latency rises or epochs end late?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: { consensus: 30, collection: 12, execution: 6, verification: 24, access: 6 }
    pipeline: { clusters: 3, workload: { rate: 5 } }
    epoch: { views: 400 }
    parameters:
      cruise-ctl-max-view-duration: target-view-time + 110ms
      hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
    sweep: { target-view-time: [800ms, 700ms, 600ms, 500ms, 400ms, 300ms, 200ms] }
    conditions:
      - name: tenth-away
        faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    limits:
      - { metric: epoch-end-error, within: 1s }
    decides: [tx-seal-p50, tx-seal-p99]
    seeds: 1..10
    duration: { epochs: 1 }

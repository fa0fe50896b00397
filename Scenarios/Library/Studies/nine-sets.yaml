# Nine parameter sets compared in the base case, with 10 % of the nodes offline, across a partition, and with a late
# epoch start.
#
#   flowsim run Scenarios/Library/Studies/nine-sets.yaml
format: 2
scenarios:
  - name: nine-sets
    question: Which view time and integral gain give the lowest finality latency while epochs end on time?
    profile: mainnet-2024
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 500 }
    parameters:
      cruise-ctl-max-view-duration: target-view-time + 110ms
      hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
    seeds: 1..8
    duration: { time: 450s }
    sweep:
      target-view-time: [600ms, 700ms, 800ms]
      KI: [0.06, 0.2, 0.6]
    conditions:
      - name: tenth-away
        faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
      - name: partition
        faults: [ { partition: [ { region: eu-central-1 }, rest ], during: 100s..150s } ]
      - name: behind-5s
        epoch: { behind-schedule: 5s }
    limits: [ { metric: epoch-end-error, within: 1s } ]
    decides: [wait-to-finality-p50]

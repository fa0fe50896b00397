# Which value of a parameter is best under all fault conditions?
format: 2
scenarios:
  - name: sweep
    question: Which view time makes transactions final soonest, if epochs are to end on time whatever goes wrong?
    profile: mainnet-2024
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 500 }
    parameters:                                                    # what follows from the value that varies
      cruise-ctl-max-view-duration: target-view-time + 110ms
      hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
    seeds: 1..8
    duration: { epochs: 1 }
    sweep:                                                         # one or two parameters; each combination is a set
      target-view-time: [400ms, 600ms, 800ms]
    conditions:                                                    # all sets meet each of them, and calm
      - name: tenth-away
        faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
      - name: fifth-slow
        faults: [ { slow-node: { factor: 5 }, of: { role: consensus, share: 20% }, during: 0s.. } ]
    limits:                                                        # who breaks one is ruled out
      - { metric: epoch-end-error, within: 1s }
    decides: [wait-to-finality-p50]                                # by this the rest are put in order

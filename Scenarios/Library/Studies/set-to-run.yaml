# Which parameters should mainnet use? Two searches; they take tens of CPU-minutes.
format: 2
scenarios:
  - name: all-parameters
    question: Which timeout, maximum view duration and controller gains should mainnet use?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 24, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: &epoch { views: 400, target-view-time: 800ms }
    outages: ordinary
    sets: [ { name: shipped } ]
    tune:
      runs: 4596
      ranges:
        hotstuff-min-timeout: 900ms..2s
        cruise-ctl-max-view-duration: 820ms..1s
        KP: 0.2..4
        KI: 0.005..1
        KD: 0..8
        N_ewma: 2..10
        N_itg: 5..100
    conditions: &conditions
      - name: tenth-away
        faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
      - name: late
        epoch: { behind-schedule: 5s }
    limits: &limits
      - { metric: epoch-end-error, within: 2s, in: [calm] }
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    seeds: 1..40
    duration: { epochs: 1 }

  - name: flags-alone
    question: Which flags should mainnet's operators set today?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *nodes
    epoch: *epoch
    outages: ordinary
    sets: [ { name: shipped } ]
    tune:
      runs: 3048
      ranges:
        hotstuff-min-timeout: 900ms..2s
        cruise-ctl-max-view-duration: 820ms..1s
        cruise-ctl-min-view-duration: 50ms..600ms
    conditions: *conditions
    limits: *limits
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    seeds: 1..40
    duration: { epochs: 1 }

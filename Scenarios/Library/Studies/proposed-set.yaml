# Two tuned sets and a lower gain, tested with mainnet's 94 consensus nodes. Takes several CPU-minutes.
format: 2
scenarios:
  - name: proposed-set
    question: Do the proposed sets hold up with all of mainnet's consensus nodes?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    outages: ordinary
    sets:
      - { name: shipped }
      - name: flags-alone
        hotstuff-min-timeout: 900ms
        cruise-ctl-min-view-duration: 350ms
        cruise-ctl-max-view-duration: 820ms
      - name: flags-and-gains
        hotstuff-min-timeout: 900ms
        cruise-ctl-max-view-duration: 890ms
        constants: { KP: 0.2, KI: 0.5, KD: 7.5, N_ewma: 10, N_itg: 5 }
      - { name: gain-alone, constants: { KI: 0.06 } }
    conditions:
      - { name: tenth-away, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - { name: late, epoch: { behind-schedule: 5s } }
      - name: partition
        faults: [ { partition: [ { region: eu-central-1 }, rest ], during: 200s..250s } ]
    limits:
      - { metric: epoch-end-error, within: 2s, in: [calm] }
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    seeds: 1..25
    duration: { epochs: 1 }

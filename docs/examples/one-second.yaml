# Which timeout fits a target view time of one second? See docs/compare-parameters.md.
format: 2
scenarios:
  - name: one-second
    question: Which timeout fits a target view time of one second?
    profile: mainnet-2024
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 1s }
    seeds: 1..5
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: flags-of-800ms
      - name: by-the-rule
        flags: --cruise-ctl-max-view-duration=1110ms --hotstuff-min-timeout=1245ms
      - name: by-the-rule-timeout-2s
        flags: --cruise-ctl-max-view-duration=1110ms --hotstuff-min-timeout=2s
    expect:
      - { metric: epoch-end-error, set: by-the-rule, min: -1, max: 1 }
      - { metric: epoch-end-error, set: flags-of-800ms, max: -20 }

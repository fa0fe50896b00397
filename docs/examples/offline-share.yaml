# The README's figure is sweep.png of: flowsim run docs/examples/offline-share.yaml --figures
# It takes about two CPU-minutes.
format: 2
scenarios:
  - name: offline-share
    question: How does finality latency depend on the share of offline consensus nodes?
    profile: mainnet-2026
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    faults: [{ crash: { role: consensus, share: 10% }, during: 0s.. }]
    sweep: { faults.crash.share: [0%, 5%, 10%, 15%] }
    seeds: 1..10
    duration: 6m
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    sets:
      - name: defaults
      - name: low-gain
        constants: { KI: 0.06 }
      - name: views-600ms
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms

# opens: The scenario fails, as finalization halted
# says: 0% and 10%, views-600ms is best
# says: 30%, only views-600ms qualifies
# says: halted in 8 of 8 runs, because consensus lost its quorum
# never: \d s at 
format: 2
scenarios:
  - name: offline-share
    question: How does finality latency depend on the share of offline consensus nodes?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    faults: [{ crash: { role: consensus, share: 10% }, during: 0s.. }]
    sweep: { faults.crash.share: [0%, 10%, 20%, 30%, 40%] }
    seeds: 1..8
    duration: 6m
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    sets:
      - name: defaults
      - name: low-gain
        constants: { KI: 0.06 }
      - name: views-600ms
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms

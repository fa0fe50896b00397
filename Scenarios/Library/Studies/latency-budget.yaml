# Where a transaction's time to seal goes, and what verifying before finality would save.
# Results: docs/findings/sealing.md.
format: 2
scenarios:
  - &budget
    name: budget
    question: Why does the proposed set seal transactions sooner than flow-go's defaults?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 200s }
    warmup-views: 40
    decides: [tx-seal-p50, tx-seal-p99]
    seeds: 9201..9210
    sets:
      - name: shipped
      - name: proposed
        flags: --hotstuff-proposal-duration=100ms --chunk-request-interval=100ms
        epoch: { target-view-time: 600ms }
        constants: { KI: 0.06 }
        rules: { build-late: 50ms }

  - <<: *budget
    name: verify-early
    question: What does it save to verify a result once its block is certified, instead of finalized?
    seeds: 9201..9208
    conditions:
      - { name: consensus-offline, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - name: forks                      # late leaders orphan certified blocks
        faults: [ { slow-link: { extra: 2s }, from: { role: consensus, share: 10% }, during: 0s.. } ]
    sets:
      - name: shipped
      - { name: flag, flags: &flag --chunk-request-interval=100ms }
      - { name: early, pipeline: &early { switches: { verify-when-certified: true } } }
      - { name: flag-and-early, flags: *flag, pipeline: *early }

  - <<: *budget
    name: early-with-approvals
    question: What does verifying earlier save if all consensus nodes require approvals?
    decides: [tx-seal-p50]
    seeds: 9201..9204
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    sets:
      - name: shipped
      - { name: early, pipeline: *early }

# September 2025: Flow's verifiers fell behind at about 10 transactions per second (flow-go issue 7863). Chunk data took
# 0.8 to 1 s to arrive (issue 8130), and the default of --chunk-workers rose from 5 to 15 (pull request 8113).
#
# Expected: a worker holds its chunk until the next request tick, once a second, so five workers verify at most five
# chunks a second. More workers or a faster tick let the verifiers keep up.
#
# Scale: the sources do not describe the network. Its size and block rate are assumptions, and nothing is fitted.
format: 2
scenarios:
  - &overload
    name: verifier-overload
    question: Do verifiers with five chunk workers keep up with 50 transactions per second?
    profile: testnet-2026
    network: { broadcast: gossip }
    pipeline: { workload: { rate: 50 } }
    epoch: { views: 2000, target-view-time: 500ms }
    seeds: 1..3
    duration: { time: 300s }
    decides: [tx-seal-p50]
    sets:
      - { name: fifteen-workers, flags: --chunk-workers=15 }   # the control
      - &five { name: five-workers, flags: --chunk-workers=5 }
      - { name: five-workers-fast-tick, flags: --chunk-workers=5 --chunk-request-interval=100ms }
    expect:
      - { metric: tx-seal-p50, set: five-workers, min: 16 }
      - { metric: tx-seal-p50, set: fifteen-workers, max: 8 }
      - { metric: tx-seal-p50, set: five-workers-fast-tick, max: 8 }
  - <<: *overload
    name: reported-load
    question: Do they keep up with 10 transactions per second, at which Flow's fell behind?
    pipeline: { workload: { rate: 10 } }
    sets: [ *five ]
    expect:
      - { metric: tx-seal-p50, max: 8 }

# Predicted timeouts depend on where the measured protocol runtime of 218 ms is spent. In the profile the next leader
# checks votes (1.5 ms a signature), which adds about 30 % of the runtime; network latency is more than half. In the
# variant each receiver takes 81 ms to validate a proposal instead.
# Medians of 10 runs with KI 0.6 and with KI 0.06:
#                              votes           validate
#   protocol-runtime s         0.217           0.235
#   views-left-by-tc per 1000  0.0 and 0       20.7 and 0
#   local-timeouts per 1000    49.8 and 12.2   250.7 and 22.5
#   finality-p50 s             1.795 and 1.674 1.712 and 1.743
#   wait-to-finality-p50 s     2.660 and 2.597 2.587 and 2.579
# Evidence that vote checks matter: the runtime fell by 60 % with the faster cryptography of February 2024.
format: 2
scenarios:
  - name: votes
    question: What do 94 nodes do if the next leader spends 1.5 ms on each signature?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
  - name: validate
    question: What do 94 nodes do if each receiver takes 81 ms to validate instead?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    processing: { check-signature: 0ms, validate: { lognormal: { median: 81ms, sigma: 0.3 } } }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }

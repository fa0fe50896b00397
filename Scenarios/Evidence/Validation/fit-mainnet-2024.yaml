# Fits the signature check time of profile mainnet-2024 to the protocol runtime of 94 nodes: 218 ms after the release of
# February 2024 (measured) and 530 ms before it (derived; see the profile). A check took 4.4 times as long with the
# former signature library, and the fit assumes that this explains the whole difference. Metric: protocol-runtime.
format: 2
scenarios:
  - name: signatures-since-2024
    question: What is the protocol runtime of 94 nodes if checking a signature takes 1.5 ms?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets: [ { name: shipped } ]
  - name: signatures-before
    question: And with the former library, at 6.6 ms?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    processing: { check-signature: 6.6ms }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets: [ { name: shipped } ]

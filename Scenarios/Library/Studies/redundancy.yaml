# A collection node forwards a transaction to 11 members of its cluster, so the other members cannot propose it.
# Results: docs/findings/flags.md.
format: 2
scenarios:
  - &cluster
    name: cluster-of-25
    question: Is a transaction final sooner if it is forwarded to the whole cluster?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 300s }
    warmup-views: 40
    decides: [tx-finality-p50, tx-finality-p99]
    seeds: 9101..9108
    sets:
      - name: shipped
      - { name: whole-cluster, flags: --ingest-tx-propagation-redundancy=100 }
  - { <<: *cluster, name: cluster-of-16, nodes: { collection: 16, access: 5 } }
  - { <<: *cluster, name: cluster-of-50, nodes: { collection: 50, access: 5 } }

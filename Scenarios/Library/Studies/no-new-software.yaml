# Stress tests of the settings that shorten latency without new software, on seeds that did not select them.
# docs/findings/flags.md has the results, except those of 'consensus-offline'.
format: 2
scenarios:
  - name: stress
    question: How much sooner are transactions final with other flags and 600 ms views, also under stress?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 200s }
    warmup-views: 40
    conditions:
      - { name: build-250ms, processing: { build-collection: 250ms } }
      - { name: build-700ms, processing: { build-collection: 700ms } }
      - { name: consensus-offline, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - { name: collectors-offline, faults: [ { crash: { role: collection, share: 20% }, during: 0s.. } ] }
      - name: slow-collectors
        faults: [ { slow-link: { extra: 300ms }, from: { role: collection, share: 20% }, during: 0s.. } ]
      - name: busy
        pipeline: { workload: { rate: 20 } }
        processing: { execute-block: 167ms, deduplicate-transaction: 9us }
    decides: [tx-finality-p50, tx-finality-p99, tx-seal-p50, tx-seal-p99]
    seeds: 9001..9010
    sets:
      - name: shipped
      - name: two-flags
        flags: --hotstuff-proposal-duration=100ms --chunk-request-interval=100ms
        epoch: &short { target-view-time: 600ms }
      - name: three-flags
        flags: &three --hotstuff-proposal-duration=100ms --chunk-request-interval=100ms
          --ingest-tx-propagation-redundancy=100
        epoch: *short

  # With nodes offline, p99 comes from rare series of timeouts. Smaller networks make long runs affordable.
  - &long
    name: consensus-offline
    question: What do the flags and 600 ms views gain at p99 while 10% of the consensus nodes stay offline?
    profile: mainnet-2026
    nodes: { consensus: 20, execution: 2, verification: 3, access: 1 }
    epoch: { views: 20000, target-view-time: 800ms }
    duration: { time: 30m }
    warmup-views: 40
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    decides: [tx-finality-p50, tx-finality-p99]
    seeds: 9001..9010
    sets:
      - name: shipped
      - { name: three-flags, flags: *three, epoch: *short }

  - <<: *long
    name: collectors-offline
    question: What do they gain at p99 while 20% of the collection nodes stay offline?
    nodes: { consensus: 10, execution: 2, verification: 3, access: 1 }
    duration: { time: 1h }
    faults: [ { crash: { role: collection, share: 20% }, during: 0s.. } ]

  - name: flags-alone
    question: What do the three flags gain without shorter views?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 200s }
    warmup-views: 40
    decides: [tx-finality-p50]
    seeds: 9001..9010
    sets:
      - name: shipped
      - { name: three-flags, flags: *three }

  # The flags alone, at 800 ms views. A run lasts about as long as the restarts of the 25 collection nodes.
  - &rollout
    name: rollout
    question: What do clients see while collection and verification nodes restart one by one with the three flags?
    profile: mainnet-2026
    nodes: { consensus: 10, access: 2 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 1560s }
    warmup-views: 40
    upgrade:
      images:
        - &old { name: old, version: 0.50.0 }
        - { name: new, version: 0.50.0, flags: *three }
      operators: { downtime: 30s }
    divergence-window: 0s..1560s
    conditions:
      - { name: three-offline, faults: [ { crash: { role: collection, count: 3 }, during: 0s.. } ] }
    decides: [tx-finality-p50, tx-finality-p99]
    seeds: 9001..9008
    sets:
      - { name: no-restarts, upgrade: { images: [ *old ] } }
      - name: rollout
        upgrade:
          rollouts: &one-by-one
            - { image: new, of: { role: collection }, from: 40s, max-offline: 1%, wait-for: caught-up }
            - { image: new, of: { role: verification }, from: 40s, max-offline: 1%, wait-for: caught-up }
      - { name: restarts-only, upgrade: { images: [ *old, { name: new, version: 0.50.0 } ], rollouts: *one-by-one } }
      - { name: half-done, upgrade: { initial: [ { image: new, of: { role: collection, share: 50% } } ] } }

  - <<: *rollout
    name: rollout-no-wait
    question: What do clients see if a restart does not wait for the previous node to catch up?
    duration: { time: 1190s }
    divergence-window: 0s..1190s
    sets:
      - name: with-flags
        upgrade:
          rollouts: &no-wait
            - { image: new, of: { role: collection }, from: 40s, max-offline: 1%, wait-for: started }
            - { image: new, of: { role: verification }, from: 40s, max-offline: 1%, wait-for: started }
      - { name: restarts-only, upgrade: { images: [ *old, { name: new, version: 0.50.0 } ], rollouts: *no-wait } }

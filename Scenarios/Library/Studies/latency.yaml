# Every way to shorter latency, as a client sees it. Takes about 12 CPU-minutes with --no-oracles.
format: 2
scenarios:
  - &ranking
    name: ranking
    question: Which changes shorten a transaction's time to finality and to seal most?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 300, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 50
    conditions:
      - { name: tenth-offline, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - name: slow-links
        faults: [ { slow-link: { extra: 300ms }, from: { role: consensus, share: 10% }, during: 0s.. } ]
      - name: mute-leaders               # they vote, but nobody receives their blocks
        liars:
          - { selective-sender: { nodes: [consensus-005] }, to: { nodes: [consensus-005] } }
          - { selective-sender: { nodes: [consensus-015] }, to: { nodes: [consensus-015] } }
          - { selective-sender: { nodes: [consensus-025] }, to: { nodes: [consensus-025] } }
          - { selective-sender: { nodes: [consensus-035] }, to: { nodes: [consensus-035] } }
          - { selective-sender: { nodes: [consensus-045] }, to: { nodes: [consensus-045] } }
          - { selective-sender: { nodes: [consensus-055] }, to: { nodes: [consensus-055] } }
          - { selective-sender: { nodes: [consensus-065] }, to: { nodes: [consensus-065] } }
          - { selective-sender: { nodes: [consensus-075] }, to: { nodes: [consensus-075] } }
          - { selective-sender: { nodes: [consensus-085] }, to: { nodes: [consensus-085] } }
    decides: [tx-finality-p50, tx-seal-p50, tx-finality-p99, lost-views, messages-per-block, block-rate]
    seeds: 1..3
    sets:
      - name: shipped
      # No release: restarts, or a transaction that changes the views per epoch.
      - { name: two-flags, flags: &flags --hotstuff-proposal-duration=100ms --chunk-request-interval=100ms }
      - { name: views-600ms, epoch: &short { target-view-time: 600ms } }
      - { name: flags-and-views, flags: *flags, epoch: *short }
      # A node-by-node release.
      - { name: lower-gain, constants: &gain { KI: 0.06 } }
      - { name: build-late, rules: &late { build-late: 50ms } }
      - { name: flags-gain-late, flags: *flags, constants: *gain, rules: *late }
      - &proposed { name: proposed, flags: *flags, epoch: *short, constants: *gain, rules: *late }

  - <<: *ranking
    name: protocol-changes
    question: What would changes to the protocol add?
    sets:
      - name: shipped
      - { name: early-finality, hotstuff-min-timeout: 1500ms, rules: { broadcast-qc: true, finalize-on-qc: true } }
      - name: everything
        flags: *flags
        epoch: *short
        constants: *gain
        hotstuff-min-timeout: 1500ms
        rules:
          build-late: 50ms
          broadcast-qc: true
          finalize-on-qc: true
          leaders: { name: reputation, forgive-on-vote: false }

  - <<: *ranking
    name: confirmation
    question: Does the proposed set hold up on seeds that did not select it?
    decides: [tx-finality-p50, tx-seal-p50, tx-finality-p99, lost-views]
    seeds: 101..108
    sets: &pair [ { name: shipped }, *proposed ]

  - <<: *ranking
    name: stress
    question: Where does the proposed set do worse than flow-go's?
    conditions:
      - { name: quarter-offline, faults: [ { crash: { role: consensus, share: 25% }, during: 0s.. } ] }
      - name: slow-collectors            # slow links; the scenario slow-clusters has slow machines
        faults: [ { slow-link: { extra: 300ms }, from: { role: collection, share: 20% }, during: 0s.. } ]
      - { name: slow-building, processing: { build: 300ms } }
      - name: busy
        pipeline: { workload: { rate: 20 } }
        processing: { execute-block: 167ms, verify-chunk: 1s, deduplicate-transaction: 9us }
      - { name: slow-execution, processing: { execute-block: 650ms } }
    decides: [tx-finality-p50, tx-seal-p50, lost-views, epoch-end-error]
    seeds: 101..103
    sets: *pair

  # Most short runs lack the rare series of timeouts. A small network makes long runs affordable.
  - name: long-outage
    question: What does the proposed set gain if 25% of the consensus nodes stay offline for an hour?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 4, execution: 2, verification: 3, access: 1 }
    epoch: { views: 20000, target-view-time: 800ms }
    duration: { time: 1h }
    warmup-views: 50
    faults: [ { crash: { role: consensus, share: 25% }, during: 0s.. } ]
    may-halt: true
    decides: [tx-finality-p50]
    seeds: 101..110
    sets: *pair

  - name: outage
    question: What does the proposed set gain while the network recovers from a lost quorum, and afterwards?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 480s }
    warmup-views: 50
    faults: [ { crash: { role: consensus, share: 40% }, during: 50s..80s } ]
    decides: [tx-finality-p50]
    seeds: 101..108
    sets: *pair

  - name: slow-clusters
    question: What does the proposed set gain if collections are slow to build?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 4000, target-view-time: 800ms }
    duration: { time: 300s }
    warmup-views: 50
    conditions:
      - { name: build-700ms, processing: { build-collection: 700ms } }
    decides: [tx-finality-p50, tx-seal-p50]
    seeds: 201..208
    sets: *pair

  - name: views-500ms
    question: Do the two flags with even shorter views gain as much as the proposed set?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 300, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 50
    decides: [tx-finality-p50, tx-seal-p50]
    seeds: 1..3
    sets: [ { name: shipped }, *proposed, { name: views-500ms, flags: *flags, epoch: { target-view-time: 500ms } } ]

  - name: region-offline
    question: Do 600 ms views hold the schedule with 20 of 94 nodes offline?
    profile: mainnet-2026
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    duration: { views: 8000 }     # in shorter runs, a single stall decides the drift
    faults: [ { crash: { role: consensus, count: 20 }, during: 0s.. } ]
    decides: [schedule-drift]
    seeds: 11..16
    sets: &limits
      - { name: shipped }
      - { name: views-600ms, epoch: *short }
      - { name: shorter-limits, epoch: *short, cruise-ctl-max-view-duration: 710ms, hotstuff-min-timeout: 845ms }

  - name: quarter-offline
    question: Do 600 ms views hold the schedule with 23 of 94 nodes offline?
    profile: mainnet-2026
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    duration: { views: 2000 }
    faults: [ { crash: { role: consensus, count: 23 }, during: 0s.. } ]
    may-halt: true
    decides: [schedule-drift]
    seeds: 11..16
    sets: *limits

  - name: packet-loss
    question: Do 600 ms views and a shorter timeout hold up if every link loses 1% of its packets?
    profile: mainnet-2026
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    duration: { views: 500 }
    faults: [ { packet-loss: 1%, during: 0s.. } ]
    decides: [wait-to-finality-p50, lost-views]
    seeds: 11..20
    sets: *limits

  - name: packet-loss-large
    question: Do 600 ms views still gain at 1% packet loss if proposals have 100 kB instead of 20 kB?
    profile: mainnet-2026
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    network: { sizes: { proposal: 100kB } }
    epoch: { views: 10000, target-view-time: 800ms }
    duration: { views: 500 }
    faults: [ { packet-loss: 1%, during: 0s.. } ]
    decides: [wait-to-finality-p50, lost-views, schedule-drift]
    seeds: 11..15
    sets: *limits

  - name: peak-load
    question: Does execution keep up at 62 transactions per second?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 10000, target-view-time: 800ms }
    duration: { time: 130s }
    warmup-views: 30
    pipeline: { workload: { rate: 62 } }
    processing: { execute-block: 167ms }
    conditions:
      - { name: deduplication, processing: { deduplicate-transaction: 9us } }
    decides: [tx-seal-p50, tx-finality-p50]
    seeds: 1..2
    sets: *pair

  # For `flowsim sensitivity`, which repeats these runs under each alternative of the profile.
  - name: assumptions
    question: Does any assumption of the model reverse the gain?
    profile: mainnet-2026
    nodes: { access: 5 }
    epoch: { views: 150, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 20
    decides: [tx-finality-p50]
    seeds: 101..102
    sets: *pair

  - name: ship-build-late
    question: Can building late ship node by node?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 2, execution: 3, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }   # the rule concerns consensus alone
    seeds: 1..20
    upgrade-study: { strategies: [rolling], change: { rules: *late } }

  - name: slow-leaders
    question: What do the protocol changes cost slow, honest nodes under flow-go's timeout?
    profile: mainnet-2026
    nodes: { consensus: 40, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 200
    faults:
      - slow-link: { extra: 300ms }
        from: { nodes: [consensus-001, consensus-011, consensus-021, consensus-031] }
        during: 0s..
    decides: [lost-views, block-share-min]
    seeds: 1..8
    sets:
      - name: shipped
      - { name: early-finality, rules: &early { broadcast-qc: true, finalize-on-qc: true } }
      - { name: with-reputation, rules: { <<: *early, leaders: { name: reputation, forgive-on-vote: false } } }

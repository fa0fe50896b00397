# Three consensus rules that are not in flow-go: their gain, their price in messages, and their rollout.
# Takes about 12 CPU-minutes. The rollouts use a reduced network.
format: 2
scenarios:
  - name: gain
    question: How much do the rules shorten finality, with all nodes online and with 10% offline?
    profile: mainnet-2026
    nodes: &consensus-only { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 200                    # reputation first has to see each offline leader fail
    conditions: &offline
      - { name: tenth-offline, faults: &tenth [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    seeds: 1..40
    sets:
      - name: shipped
      - { name: broadcast-qc, rules: { broadcast-qc: true } }
      - &early { name: early-finality, rules: { broadcast-qc: true, finalize-on-qc: true } }
      - { name: reputation, rules: { leaders: reputation } }
      - &all { name: all-rules, rules: { broadcast-qc: true, finalize-on-qc: true, leaders: reputation } }

  # For `flowsim robustness`, which repeats these runs under each alternative of the profile.
  - name: assumptions
    question: Does any assumption of the model reverse the gain?
    profile: mainnet-2026
    nodes: *consensus-only
    epoch: { views: 200, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 50
    conditions: *offline
    decides: [wait-to-finality-p50]
    seeds: 1..10
    sets: [ { name: shipped }, *all ]

  - name: short-views
    question: What is left of the gain if leaders have little slack?
    profile: mainnet-2026
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 300ms }
    duration: { epochs: 1 }
    warmup-views: 200
    decides: [wait-to-finality-p50]
    seeds: 1..10
    sets: [ { name: shipped }, *early ]

  - name: ordinary-outages
    question: Does reputation help at mainnet's usual rate of node failures?
    profile: mainnet-2026
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 200
    outages: ordinary
    decides: [wait-to-finality-p50, wait-to-finality-p99]
    seeds: 1..10
    sets: [ { name: shipped }, { name: reputation, rules: { leaders: reputation } } ]

  - name: penalty
    question: How does reputation's gain depend on its penalty, in a longer run?
    profile: mainnet-2026
    nodes: *consensus-only
    epoch: { views: 3000, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 600
    faults: *tenth
    decides: [wait-to-finality-p99]
    seeds: 1..10
    sets:
      - { name: penalty-500, rules: { leaders: { name: reputation, penalty: 500 } } }
      - { name: penalty-5000, rules: { leaders: { name: reputation, penalty: 5000 } } }

  - name: all-roles
    question: How much sooner is a transaction sealed?
    profile: mainnet-2026
    nodes: { consensus: 94, collection: 10, execution: 5, verification: 19, access: 5 }
    epoch: { views: 500, target-view-time: 800ms }
    duration: { epochs: 1 }
    warmup-views: 200
    conditions: *offline
    decides: [tx-seal-p50]
    seeds: 1..10
    sets: [ { name: shipped }, *all ]

  - name: ship-early-finality
    question: Can early finality ship node by node?
    profile: mainnet-2026
    nodes: &small { consensus: 20, collection: 2, execution: 3, verification: 3, access: 1 }
    pipeline: &light { workload: { rate: 0.5 } }   # the rules concern consensus alone
    seeds: 1..20
    upgrade-study: { change: { rules: { broadcast-qc: true, finalize-on-qc: true } } }

  - name: ship-reputation
    question: Can leader reputation ship node by node?
    profile: mainnet-2026
    nodes: *small
    pipeline: *light
    seeds: 1..20
    upgrade-study: { change: { rules: { leaders: reputation } } }

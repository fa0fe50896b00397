# When may consensus nodes restart, and how many operators may be late? Scenarios that do not say otherwise have
# mainnet's 94 consensus nodes. docs/findings/offline-nodes.md has the results, except those of 'all-roles'.
format: 2
scenarios:
  - name: phases
    question: Is it safe to upgrade the consensus nodes across a switchover, if some operators are a day late?
    profile: mainnet-2026
    nodes: { collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: &light { workload: { rate: 0.5 } }   # consensus stays live or not at any load
    seeds: 1..2
    upgrade-study:
      change: { chunks-affected: 0% }
      rollout: { over: 1d, waves: 1, wait-for: caught-up, late: { by: 1d } }
    sets:
      - { name: compatible, upgrade-study: { strategies: [rolling], rollout: { roles: [consensus] } } }
      - { name: version, upgrade-study: { strategies: [protocol-version] } }
    sweep: { phase: [staking, dkg, committed], late: [25%, 40%] }

  # In real time, as compression hides the back-off of timeouts. Late nodes may return before or during the DKG.
  - name: unhealthy
    question: How many operators may miss a protocol version by 10 minutes, also if 9 nodes are offline already?
    profile: mainnet-2026
    nodes: { collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: *light
    seeds: 1..2
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { over: 5m, waves: 1, wait-for: caught-up, phase: staking, late: { by: 10m } }
    conditions: [ { name: offline, faults: [ { crash: { role: consensus, count: 9 }, during: 0s.. } ] } ]
    sweep: { late: [10%, 20%, 25%, 32%] }

  # Late nodes restart after the switchover, so only the others lose their beacon keys.
  - name: keys
    question: How many consensus nodes may restart during the DKG, also if 9 nodes are offline already?
    profile: mainnet-2026
    nodes: { collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: *light
    seeds: 1..2
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0% }
      rollout: { roles: [consensus], over: 3m, waves: 1, wait-for: caught-up, phase: dkg, late: { by: 6m } }
    conditions: [ { name: offline, faults: [ { crash: { role: consensus, count: 9 }, during: 0s.. } ] } ]
    sweep: { late: [65%, 75%, 85%] }

  # In real time, with mainnet's numbers of all roles but access nodes.
  - name: all-roles
    question: May 15% of the nodes of every role miss a protocol version by an hour?
    profile: mainnet-2026
    nodes: { access: 1 }
    pipeline: *light
    seeds: 1..2
    upgrade-study:
      strategies: [protocol-version]
      change: { chunks-affected: 0% }
      rollout: { over: 10m, waves: 1, wait-for: caught-up, phase: staking, late: { share: 15%, by: 1h } }

  # Leaders are drawn by weight, so the back-off depends on the offline share, and hardly on the number of nodes.
  - name: whole-day
    question: How long does finalization stall in a whole day with consensus nodes offline?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 400000, target-view-time: 800ms }
    seeds: 1..6
    duration: 24h
    decides: [longest-finality-gap]
    faults: [ { crash: { nodes: [consensus-001, consensus-002] }, during: 0s.. } ]
    conditions:
      - { name: offline-20, faults: [ { crash: { nodes: [consensus-003, consensus-004] }, during: 0s.. } ] }
      - name: offline-25
        faults: [ { crash: { nodes: [consensus-003, consensus-004, consensus-005] }, during: 0s.. } ]

  - name: whole-day-15
    question: How long does finalization stall in a whole day with 15% of the consensus nodes offline?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 400000, target-view-time: 800ms }
    seeds: 1..20
    duration: 24h
    decides: [longest-finality-gap]
    faults:
      - { crash: { nodes: [consensus-001, consensus-002] }, during: 0s.. }
      - { crash: { nodes: [consensus-003] }, during: 0s.. }

  - name: whole-day-94
    question: How long does finalization stall in a whole day with 14 of 94 consensus nodes offline?
    profile: mainnet-2026
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 400000, target-view-time: 800ms }
    seeds: 1..2
    duration: 24h
    decides: [longest-finality-gap]
    faults: [ { crash: { role: consensus, count: 14 }, during: 0s.. } ]

  - name: whole-day-flag
    question: Does finalization still stall with 25% of the consensus nodes offline, if timeouts hardly ever grow?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 400000, target-view-time: 800ms }
    seeds: 1..2
    duration: 24h
    decides: [longest-finality-gap]
    faults: [ { crash: { role: consensus, count: 5 }, during: 0s.. } ]
    sets: [ { name: no-back-off, hotstuff-happy-path-max-round-failures: 100 } ]

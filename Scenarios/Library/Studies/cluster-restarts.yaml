# A restarted collection node can follow the main chain and still be unable to vote in its cluster.
# Results: docs/findings/flags.md.
format: 2
scenarios:
  - &restarts
    name: no-pause
    question: Does a cluster of 7 stall if its members restart one at a time?
    profile: testnet-2026
    nodes: { consensus: 4, collection: 7, execution: 2, verification: 3, access: 1 }
    pipeline: { clusters: 1 }
    duration: { time: 240s }
    divergence-window: 0s..240s
    upgrade:
      images: &images
        - &old { name: old, version: 0.50.0 }
        - { name: new, version: 0.50.0, flags: --hotstuff-proposal-duration=100ms }
      operators: { downtime: 10s }
      rollouts: [ &each { image: new, of: { role: collection }, from: 20s, max-offline: 1%, wait-for: started } ]
    may-halt: true
    decides: [collection-outage]
    seeds: 101..160
    sets:
      - { name: restarts-only, upgrade: { images: [ *old, { name: new, version: 0.50.0 } ] } }
      - name: rollout
      - { name: flag-already-set, flags: --hotstuff-proposal-duration=100ms }
      - { name: caught-up, upgrade: { rollouts: [ { <<: *each, wait-for: caught-up } ] } }

  - <<: *restarts
    name: pause
    question: Does a pause of 1 min after each restart prevent the stall?
    duration: { time: 540s }
    divergence-window: 0s..540s
    sets:
      - name: rollout
        upgrade:
          rollouts: [ { <<: *each, waves: [ &one { canaries: 1, soak: 1m }, *one, *one, *one, *one, *one, *one ] } ]

  - <<: *restarts
    name: cluster-of-25
    question: Does a cluster of 25 stall if its members restart one at a time?
    profile: mainnet-2026
    nodes: { consensus: 4, execution: 2, verification: 3, access: 1 }
    duration: { time: 600s }
    divergence-window: 0s..600s
    seeds: 101..112
    sets:
      - name: rollout
      - { name: caught-up, upgrade: { rollouts: [ { <<: *each, wait-for: caught-up } ] } }

# Tiny worlds that use every key of the format between them. Values at the edges take the place of theirs.
format: 2
scenarios:
  - name: troubled
    question: Why?
    profile: mainnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    network:
      rtt: aws
      placement: { us-east-1: 3, eu-central-1: 2 }
      jitter: { lognormal: { median: 0.01, sigma: 0.5 } }
      spike: { chance: 0.01, extra: 1.0 }
      uplink: 1Gbps
      sizes: { proposal: 5kB, vote: 200B, timeout: 1kB }
    processing:
      build: 5ms
      validate: { uniform: [1ms, 3ms] }
      verify-vote: { exponential: 1ms }
      verify-timeout: 1ms
      persist: 2ms
    epoch: { views: 40, target-view-time: 1s, behind-schedule: 0s }
    parameters: { hotstuff-min-timeout: 1500ms, constants: { KP: 2, observe-own-block: at-publication } }
    seeds: [1, 2]
    duration: { views: 15 }
    warmup-views: 2
    may-halt: false
    calm-from: 13s
    faults:
      - { loss: 2%, from: { region: us-east-1 }, during: 3s..9s }
      - { slow-link: { factor: 3, extra: 50ms }, to: { role: consensus, except: [consensus-001] }, during: 3s..8s }
      - { duplicate: { chance: 1%, after: 100ms }, during: 0s..10s }
      - { partition: [ { region: eu-central-1 }, rest ], during: 11s..12s }
      - { crash: { nodes: [consensus-005] }, during: 7s..9s, loses: everything }
      - { pause: { operator: consensus-002 }, during: 5s..6s }
      - { slow-node: { factor: 5 }, of: { nodes: [consensus-003] }, during: 0s..10s }
      - { clock-skew: -2s, of: { nodes: [consensus-004] }, during: 0s..10s }
    sets:
      - name: base
        hotstuff-min-timeout: 1045ms
        hotstuff-timeout-adjustment-factor: 1.3
        hotstuff-happy-path-max-round-failures: 2
        cruise-ctl-min-view-duration: 100ms
        cruise-ctl-max-view-duration: 950ms
        constants: { KI: 0.06, KD: 2, N_ewma: 4, N_itg: 40, max-timeout: 50s, max-rebroadcast-interval: 4s }
      - { name: other, flags: --cruise-ctl-max-view-duration=1200ms, epoch: { target-duration: 36s } }
      - name: ruled
        rules:
          broadcast-qc: true
          finalize-on-qc: true
          build-late: 30ms
          leaders: { name: reputation, penalty: 20, forgive-on-vote: false }
          controller: flow-go
          timeouts: flow-go
      - { name: uncontrolled, cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 300ms }
    expect: [ { metric: mean-view-time, set: base, max: 2, min: 0 } ]
    margins: { view-time-p50: 20ms }

  - name: lying
    question: Why?
    profile: mainnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    epoch: { views: 20, target-view-time: 500ms }
    parameters: { rules: { leaders: { name: reputation } } }
    seeds: 1
    duration: { epochs: 1 }
    liars:
      - { vote-withholder: { nodes: [consensus-001] } }
      - { selective-sender: { nodes: [consensus-001] }, to: { region: us-east-1 } }
      - { late-leader: { nodes: [consensus-002] }, margin: 50ms }
      - { timeout-spammer: { nodes: [consensus-002] }, every: 2s }
      - { twins: { nodes: [consensus-002] }, twin-region: eu-west-1 }
    sets: [ { name: base } ]

  - name: doubted
    question: Why?
    profile: mainnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    assumed: [ { name: speed, because: it is a guess, instead: [ { name: 1ms, processing: { validate: 1ms } } ] } ]
    challenge: [placement=north-america]
    epoch: { views: 20, target-view-time: 500ms }
    seeds: 1
    duration: { epochs: 1 }
    decides: [finality-p50]
    sets: [ { name: base }, { name: other, hotstuff-min-timeout: 2s } ]

  - name: doubted-otherwise
    question: Why?
    profile: mainnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    challenge: ["persist=10ms,jitter=triple"]
    epoch: { views: 20, target-view-time: 500ms }
    seeds: 1
    duration: { epochs: 1 }
    decides: [finality-p99]
    sets: [ { name: base }, { name: other, hotstuff-min-timeout: 2s } ]

  - name: weathered
    question: Why?
    profile: mainnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    epoch: { views: 20, target-view-time: 500ms }
    parameters: { cruise-ctl-max-view-duration: target-view-time + 110ms }
    seeds: 1
    duration: { epochs: 1 }
    decides: [finality-p50]
    conditions:
      - { name: away, faults: [ { crash: { nodes: [consensus-005] }, during: 2s..8s } ] }
      - { name: lying, liars: [ { late-leader: { nodes: [consensus-002] }, margin: 50ms } ], epoch: { views: 24 } }
    sets: [ { name: base }, { name: dear, processing: { validate: 9ms } } ]
    sweep: { KI: [0.06, 0.6], target-view-time: [500ms] }
    limits: [ { metric: lost-views, max: 5, than: base, in: [away] }, { metric: epoch-end-error, within: 1s } ]

  - name: weathered-epochs
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 } }
    epoch: { views: 25, target-view-time: 400ms }
    protocol: { staking-views: 4, dkg-phase-views: 3, safety-threshold: 4, extension-views: 20 }
    conditions: [ { name: later, protocol: { staking-views: 5 } } ]
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]
    decides: [finality-p50]
    tune: { runs: 9000, ranges: { KP: 0..4, N_ewma: [2, 5] } }

  - name: charted
    question: Why?
    profile: testnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    epoch: { views: 40, target-view-time: 800ms }
    seeds: 1
    duration: { time: 10s }
    sets: [ { name: base }, { name: other, hotstuff-min-timeout: 2s } ]
    map:
      x: { name: timeout, sets: [base, other] }
      y: { name: away, share: [0%, 25%], fault: { crash: { role: consensus }, during: 2s..8s } }
      outcome: { metric: finality-p99, max: 2.5 }

  - name: surveyed
    question: Why?
    profile: mainnet-2024
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    epoch: { views: 40, target-view-time: 800ms }
    seeds: 1
    duration: { time: 10s }
    sets: [ { name: base } ]
    map:
      x: { name: late, share: [0%, 25%], liar: { late-leader: { role: consensus }, margin: 50ms } }
      y: { name: slow, share: [50%], fault: { slow-node: { factor: 3 }, of: { role: consensus }, during: 2s.. } }
      outcome: { metric: worst-epoch-end-error, within: 30s }

  - name: upgraded
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 2 }, switches: { ledger: service } }
    processing: { build: 5ms, execute-block: 50ms }
    epoch: { views: 100, target-view-time: 1s }
    protocol:
      staking-views: 5
      dkg-phase-views: 12
      safety-threshold: 5
      extension-views: 20
      ejection: at-seal
      join-phase: committed
      join-poll-interval: 5s
      require-beacon-key: true
      members: [ { of: { nodes: [access-002] }, joins: 1 } ]
      governance:
        - { at: 1s, freeze-period: 3 }
        - { at: 2s, version-boundary: { height: 10, version: 0.42.0 } }
        - { at: 2s, version-boundary: { height: 11, version: 0.42.0 } }
        - { at: 3s, delete-boundary: 11 }
        - { at: 4s, extension-views: 30 }
        - { at: 5s, protocol-version: { version: 3, view: 11 }, after-rollouts: false }
        - { at: 6s, eject: { nodes: [verification-004] } }
        - { at: 7s, recover: { counter-ahead: 1, first-view-ahead: 1 } }
        - { at: 8s, recover: { views: 100, staking-views: 10, target-duration: 80s, keeps-schedule: true } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: older, version: 0.40.0 }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 0.5 } ]
          schema: 0
          passes-over: [0.42.0]
      strategy: { name: hcu, knowledge: memory-only, verifiers: flag, stop-height: 10 }
      initial: [ { image: new, of: { nodes: [access-001] } }, { image: older, of: { nodes: [access-002] }, chance: 90% } ]
      releases: [ { image: new, at: 3s } ]
      rollouts:
        - image: new
          of: { role: verification }
          from: 3s
          window: 5s
          waves: [ { canaries: 1, soak: 2s }, { share: 75% }, { rest: true } ]
          wave-time: 1s
          gate: true
          max-offline: 50%
          wait-for: caught-up
          never: 2%
          wrong: { share: 1%, image: older }
          lead: 1s
        - { image: new, of: { role: access }, from: 5s, by: node, habits: { prompt: 60%, normal: 10%, laggard: 30% } }
        - { image: new, of: { nodes: [execution-001, collection-001] }, from: 1s, restart: false, waves: [ { role: execution } ] }
      mistakes:
        - { act: swap, of: { nodes: [execution-001] }, at: 5s, image: new }
        - { act: stage, of: { role: collection }, at: 6s, image: new }
        - { act: crash, of: { nodes: [execution-002] }, at: 7s }
        - { act: restore-backup, of: { nodes: [execution-003] }, at: 8s, backup: 2s, image: new }
        - { act: clone-database, of: { nodes: [execution-004] }, at: 9s, from: execution-001 }
      operators:
        downtime: 2s
        collection-downtime: 1s
        consensus-downtime: 1s
        execution-downtime: { lognormal: { median: 3s, sigma: 0.6 } }
        verification-downtime: 1s
        access-downtime: 1s
        swap-delay: 3s
        asleep: 10%
        asleep-delay: 8s
        restart-after-failure: false
        collection-crash-every: 24h
        consensus-crash-every: 24h
        execution-crash-every: 24h
        verification-crash-every: 24h
        access-crash-every: 24h
        quiet-dkg: true
        restores: { every: 1m, backup-age: 1s..10s, of: { role: access }, during: 2s..20s }
        restarts: { every: 1h, for: 2s, of: { role: execution }, upgrade-height: 10, install: new }
      recovery:
        - when: no-seal
          for: 10s
          diagnosis: 2s
          steps:
            - { act: install, image: new, of: { role: execution }, after: 1s }
            - { act: roll-back }
        - { when: node-failure, steps: [ { act: clear-fork-evidence } ] }
    outages: { of: { role: execution }, every: 9s, for: 2s }
    seeds: 1
    duration: { time: 20s }
    sets: [ { name: base } ]

  - name: studied
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    seeds: 1
    processing: { load-state: 8s }   # keeps the runs short, so that some seeds have no restore
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1%, bug: { chunks-affected: 0.3%, effect: crash } }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover, max-offline: 30%, never: 5% }
      restarts: { every: 30m }
      restores: { every: 1h, backup-age: 1m..6m }
      joiners: { share: 10%, on-old-image: 50% }
      operators: { downtime: 5s, swap-delay: 5s }

  - name: ruled
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [protocol-version]
      change: { rules: { broadcast-qc: true, leaders: reputation } }
      rollout: { waves: 1 }
      operators: { downtime: 5s, swap-delay: 5s }

  - name: flagged
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    seeds: 1
    upgrade-study:
      change: { flags: --hotstuff-proposal-duration=300ms, switches: { verify-when-certified: true } }
      rollout: { waves: 1 }
      operators: { downtime: 5s, swap-delay: 5s }

  - name: latent
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [rolling]
      change: { chunks-affected: 0%, bug: { chunks-affected: 2%, when: cold, memory: 20, in: both } }
      rollout: { waves: 1 }
      operators: { downtime: 5s, swap-delay: 5s }
      recovery: { for: 30s, diagnosis: 10s, fix-after: 10s, spork-after: 10s, fix-old-image: true }

  - name: late-study
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
    upgrade-study:
      strategies: [rolling]
      rollout: { waves: 1, roles: [consensus], phase: committed, wait-for: caught-up, late: { share: 25%, by: 5s } }
      operators: { downtime: 2s, swap-delay: 2s }
    seeds: 1

  - name: late-scripted
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
      rollouts: [ { image: new, from: 2s, window: 2s } ]
      operators: { downtime: 2s }
      late: { share: 50%, roles: [consensus, verification], by: 3s, after: 4s }
    seeds: 1
    duration: { time: 20s }
    sets: [ { name: base } ]

  - name: late-by-height
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
      rollouts: [ { image: new, from: 2s, window: 2s } ]
      operators: { downtime: 2s, restarts: { every: upgrade, for: 2s, of: { count: 1 }, upgrade-time: 18s } }
      late: { by: 3s, after-height: 5 }
    seeds: 1
    duration: { time: 20s }
    sets: [ { name: base } ]

  - name: late-by-view
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
      rollouts: [ { image: new, from: 2s, window: 2s } ]
      operators: { downtime: 2s }
      late: { by: 3s, after-view: 5 }
    seeds: 1
    duration: { time: 20s }
    sets: [ { name: base } ]

  - name: latent-scripted
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images:
        - { name: old, version: 0.41.0, bugs: [ { name: slip, chance: 0.1, when: cold, memory: 5 } ] }
        - { name: new, version: 0.42.0, bugs: [ { name: slip, chance: 0.1, when: cold, memory: 5 } ] }
      strategy: { name: rolling }
      rollouts: [ { image: new, from: 2s, window: 2s } ]
      operators: { downtime: 2s }
      recovery: { for: 30s, diagnosis: 10s, fix-after: 10s, spork-after: 10s, fix-old-image: true }
    seeds: 1
    duration: { time: 20s }
    sets: [ { name: base } ]

  - name: paced
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [rolling]
      rollout: { roles: [execution, verification], waves: one-by-one, soak: 5s, together: 2, order: verifiers-last }
      operators: { downtime: 2s }

  - name: pinned
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [hcu]
      rollout: { roles: execution-and-verification, over: 20s }
      joiners: { before: 4m }
      observe: 3m

  - name: returning
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [hcu]
      rollout: { roles: execution-and-verification, over: 20s }
      restarts: { every: upgrade, for: 20s, of: { role: execution, count: 1 }, returns-with: image-on-disk }
      operators: { downtime: 2s, swap-delay: 2s }

  - name: operated
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.01%, release: patch }
      rollout: { waves: 1 }
      verifiers: by-operator
      verifier-restarts: { before: 10s, after: 10s }
      halt-risk: by-critical-chunks
      early: { execution: 1, verification: 1, before: 10s }
      outdated: { execution: 1, verification: 1 }
      operators: { downtime: 5s, swap-delay: 5s }
      recovery: { for: 30s, diagnosis: 10s, fix-after: 10s, spork-after: 10s }
    conditions: [ { name: slow, chance: 10%, upgrade-study: { operators: { swap-delay: 9s } } } ]

  - name: drained
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    protocol:
      governance: [ { at: 1s, freeze-period: 3 }, { at: 2s, version-boundary: { height: 25, version: 0.42.0 } } ]
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      operators: { downtime: 1s, swap-delay: 1s }
      drain: { window: 2s, deadline: 9s, grace: 1s, lost-stops: 1, auto-upgrades: 1, absent-verifiers: 1,
        absent-for: 5s, restarts-on-change: 1, missed-changes: 1 }
    seeds: 1
    duration: { time: 45s }
    sets: [ { name: base } ]

  - name: spared
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    seeds: 1
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.01% }
      rollout: { waves: 1 }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
      time-compression: 2
      real-time: around-height

  - name: spared-expanded
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 1s, freeze-period: 10 }, { at: 20s, version-boundary: { height: 70, version: 0.42.0 } } ]
    compressed: { by: 2 }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.001 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      operators: { downtime: 2s, swap-delay: 2s }
      real-time: { height: 70, blocks-before: 10, blocks-after: 10 }
    seeds: 1
    duration: { time: 80s }
    sets: [ { name: base } ]

  - name: moving
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 } }
    epoch: { views: 25, target-view-time: 400ms }
    protocol:
      staking-views: 4
      dkg-phase-views: 3
      safety-threshold: 4
      extension-views: 20
      governance: [ { at: 1s, freeze-period: 3 }, { at: 2s, version-boundary: { height: 10, version: 0.42.0 } } ]
      members:
        - { of: { nodes: [consensus-005] }, joins: 1 }
        - { of: { nodes: [access-002] }, joins: 1 }
        - { of: { nodes: [collection-003] }, leaves-after: 0 }
    upgrade:
      images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
      strategy: { name: hcu, also-stop: { collection: 2, consensus: 0..5, verification: 0, access: 1 } }
    seeds: 1
    duration: { time: 21s }
    sets: [ { name: base } ]

  - name: held
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 400ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 3 }
        - { at: 2s, version-boundary: { height: 10, version: 0.42.0 } }
        - at: 1s
          parameters:
            view: 34
            hotstuff-min-timeout: 1500ms
            hotstuff-timeout-adjustment-factor: 1.3
            hotstuff-happy-path-max-round-failures: 5
            cruise-ctl-min-view-duration: 130ms
            cruise-ctl-max-view-duration: 900ms
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          schema: 1
          parameters:
            hotstuff-min-timeout: 1500ms
            hotstuff-timeout-adjustment-factor: 1.3
            hotstuff-happy-path-max-round-failures: 5
            cruise-ctl-min-view-duration: 130ms
            cruise-ctl-max-view-duration: 900ms
            rules: { finalize-on-qc: true, from-protocol-version: 2 }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 1s } ]
      operators:
        swap-delay: 1s
        collection-migration: 1s
        consensus-migration: 1s
        execution-migration: 1s
        verification-migration: 1s
        access-migration: 1s
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: componentwise
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 400ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 5
      extension-views: 100
      governance: [ { at: 1s, execution-version: { version: 1, view: 20 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: both
          version: 0.42.0
          execution-versions: [0, 1]
          behaviours: [ { name: metering, sensitivity: 0.5, execution-version: 1 } ]
      strategy: { name: component-versions }
      initial: [ { image: both, of: { role: execution } }, { image: both, of: { role: verification } } ]
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: readied
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 400ms }
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 5, extension-views: 100 }
    upgrade:
      images:
        - name: both
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 0.5, protocol-version: 3 } ]
      strategy: { name: when-ready, share: 60%, within: 20 }
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: flagged-image
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 400ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 1s, freeze-period: 3 }, { at: 2s, version-boundary: { height: 20, version: 0.42.0 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: both, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.5, from-version: 0.42.0 } ] }
      strategy: { name: beacon-flag, flips: at-height }
      initial: [ { image: both, of: { role: execution } }, { image: both, of: { role: verification } } ]
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: compiled
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: both, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.5, from-height: 10 } ] }
      strategy: { name: compiled-height }
      initial: [ { image: both, of: { role: execution } }, { image: both, of: { role: verification } } ]
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: unplanned
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    upgrade:
      reference: network
      affected-chunks: by-height
      halt-risk: by-critical-chunks
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.5 } ] }
      initial: [ { image: new, of: { nodes: [execution-001] } } ]
    divergence-window: { during: 0s..4s, last-height: 5 }
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: timed
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    network: { broadcast: gossip, gossip-hop: 2ms }
    pipeline: { clusters: 1, workload: { rate: 1 }, switches: { ledger: service } }
    compressed: { by: 2, downtimes: false, beyond-rule: false }
    expanded:
      arms: [ { set: base, strategy: hcu, series: base, levels: { chunks-affected: 1% } } ]
      default-metrics: [halted]
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: both, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.5, from-time: 8s } ] }
      strategy: { name: compiled-time }
      initial: [ { image: both, of: { role: execution } }, { image: both, of: { role: verification } } ]
    seeds: 1
    duration: { time: 15s }
    sets: [ { name: base } ]

  - name: sporked
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.5 } ] }
      strategy: { name: spork, image: new, at: 5s, preparation: 2s }
      operators: { downtime: 1s }
    seeds: 1
    duration: { time: 12s }
    sets: [ { name: base } ]

  - name: gridded
    question: Who comes back wrong?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          behaviours: [ { name: metering, sensitivity: 0.5 } ]
          bugs: [ { name: slip, chance: 0.1 } ]
      strategy: { name: rolling }
      operators: { downtime: 2s, crash-every: 24h }
    seeds: 1
    duration: { time: 10s }
    sets: [ { name: base } ]
    grid:
      role: execution
      sensitivities: [1]
      strategies:
        - name: rolling
          protocol: { governance: [ { at: 1s, freeze-period: 5 } ] }
          upgrade: { specified: [ { image: new, from-height: 10 } ] }
      cases:
        - name: early
          class: upgraded-early
          bug-chance: 0.5
          protocol: { ejection: at-switchover }
          upgrade: { mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 3s, image: new } ] }
          faults: [ { crash: { nodes: [execution-002] }, during: 5s..8s } ]
        - { name: calm }
      scoreboard:
        - { name: held, all: [ { case: early, metric: upgraded-early-exposed, max: 0, min: 0 } ] }
        - { name: exact, all: [ { case: calm, metric: block-rate, within: 2 } ] }

  - name: versioned
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 0.5, arrivals: constant }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol:
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 1s, protocol-version: { version: 3, view: 10 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 3] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 0.5, protocol-version: 3 } ]
          messages: [ { kind: approval, sends: 2, reads: [1, 3] } ]
          bugs: [ { name: slip, chance: 0.1, effect: crash, protocol-version: 2, from-height: 2, below-height: 9 } ]
      strategy: { name: protocol-version }
      specified: [ { image: new, from-protocol-version: 3 } ]
      mistakes: [ { act: swap, of: { nodes: [execution-002] }, at: 3s, image: new } ]
    seeds: 1
    duration: { time: 10s }
    sets: [ { name: base } ]

  - name: executed
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline:
      clusters: 1
      workload:
        { rate: 2, arrivals: bursts, burst: 3, size: 2kB, gas: 7, scripts: 0.25, steps: [{ rate: 4, during: 3s..5s }] }
      behaviours:
        - { name: metering, sensitivity: 0.5, of: { nodes: [execution-002] } }
        - { name: early, sensitivity: 0.5, of: { operator: execution-001 } }
        - { name: late, sensitivity: 0.5, of: { region: us-east-1 } }
        - { name: small, sensitivity: 0, of: { role: execution, count: 1 } }
        - { name: large, sensitivity: 1, of: { role: verification, share: 50% } }
      switches:
        fork-rule: pre-fix
        after-fork: refuses-seals
        emergency-sealing: true
        descendant-approval: false
        own-approval-suffices: false
        script-heights: 100
        reference-block: finalized
        access-fetch-interval: 100ms
        verify-when-certified: true
      node-switches:
        - { of: { count: 1 }, switches: { chunk-workers: 2 } }
        - { of: { share: 100% }, switches: { required-construction-seal-approvals: 0, tx-limit: 9 } }
    processing:
      build-collection: 5ms
      validate-collection: 2ms
      execute-block: 50ms
      execute-transaction: 2ms
      load-state: 1s
      reach-ledger: 1ms
      verify-chunk: 9ms
      serve-call: 1ms
    epoch: { views: 40, target-view-time: 800ms }
    seeds: 1
    duration: { time: 10s }
    sets: [ { name: base } ]

  - name: retuned
    question: Why?
    profile: mainnet-2025
    nodes: { consensus: 5, collection: 3, execution: 4, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 2 } }
    set-config:
      - at: 2s
        over: 2s
        of: { share: 70% }
        values:
          cruise-ctl-enabled: false
          cruise-ctl-fallback-proposal-duration: 400ms
          cruise-ctl-min-view-duration: 200ms
          cruise-ctl-max-view-duration: 700ms
          collection-builder-rate-limiter-min-sealing-lag: 2
          collection-builder-rate-limiter-max-sealing-lag: 9
          collection-builder-rate-limiter-halving-interval: 2
          collection-builder-rate-limiter-min-collection-size: 1
          consensus-required-approvals-for-sealing: 2
    conditions: [ { name: back, set-config: [ { at: 6s, values: { cruise-ctl-enabled: true } } ] } ]
    epoch: { views: 40, target-view-time: 800ms }
    seeds: 1
    duration: { time: 10s }
    sets: [ { name: base }, { name: own, set-config: [ { at: 0s, values: { cruise-ctl-enabled: false } } ] } ]

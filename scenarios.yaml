# Example scenarios. `flowsim run scenarios.yaml --tag tour` runs the first three, `--scenario NAME` runs one,
# and `flowsim schema` has the keys, units and defaults. The network profiles are in Scenarios/Profiles.
# Not in flow-go: verification nodes that stop at the height of a height-coordinated upgrade ('verifiers:
# like-execution'), 'max-version', 'memory-only', and protocol versions that select the rules of execution.
format: 2
scenarios:
  # Cruise control changes the length of views, so that an epoch ends on time. We chose these sets after trying
  # eight. KP 0.75 with KI 0 did better than low-gain, which has the gain that docs/findings/consensus.md recommends.
  - name: cruise-sets
    tags: [tour]
    question: Which cruise-control set is fastest, and which recovers first from a 20 s delay?
    profile: mainnet-2026                     # node counts, network delays and flow-go's settings
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }   # keeps the 94 consensus nodes
    epoch: { behind-schedule: 20s }
    seeds: 1..10                              # each set runs once per seed
    duration: 5m                              # simulated time
    warmup-views: 0                           # so the block rate covers the whole recovery
    decides: [wait-to-finality-p50, wait-to-finality-p99, recovery-time]   # the metrics to compare
    sets:                                     # the first is the baseline
      - name: defaults                        # views aim at 800 ms, with a limit of 910 ms; KI is 0.6
      - name: wide-limit                      # operators can set this
        flags: --cruise-ctl-max-view-duration=1200ms --hotstuff-min-timeout=1335ms
      - name: low-gain                        # needs a release of flow-go
        constants: { KI: 0.06 }               # the controller's integral gain
      - name: views-600ms                     # needs Flow's governance, and restarts
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms

  # A stress test, with one possible cause of divergence per set and no bug. Missing 2 min at 0.5% of chunks is about as
  # risky as missing 100 min at 0.01%. We chose that share and the other inputs after trial runs, so that few seeds show
  # each effect. Other seeds gave no verdict on the rates of 'rolling'.
  - name: upgrade-strategies
    tags: [tour]
    question: How often do rolling or rejoining execution nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, verification: 4, access: 2 }   # keeps the 7 execution nodes
    seeds: 1..16
    decides: [diverged-per-rejoin, diverged-per-node-upgrade, halted]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.5% }
      rollout: { over: 2m }
      observe: 90s
    sets:
      - name: hcu
        description: a node misses the 2 min before an agreed height, and catches up on its old software
        upgrade-study:
          restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 } }
      - name: hcu-mistake
        description: the same node is upgraded before it catches up
        upgrade-study:
          restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 }, returns-with: new-image }
      - name: protocol-version
        description: the same outage, but the release has both the old and the new rules
        upgrade-study:
          strategies: [protocol-version]
          restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 } }
      - name: rolling
        description: nodes upgrade in waves, with no agreed height and no outage
        upgrade-study: { strategies: [rolling] }

  # One run with at least 100 nodes in every role. Consensus, collection and access nodes upgrade in three waves.
  # Verification and execution nodes follow at the upgrade height.
  - name: hundreds-of-nodes
    tags: [tour]
    question: Can 520 nodes upgrade in waves across an epoch switchover?
    profile: mainnet-2026
    nodes: { consensus: 100, collection: 100, execution: 100, verification: 100, access: 120 }
    pipeline: { clusters: 4 }                 # of 25 nodes, as on mainnet
    seeds: [1]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 5% }
      rollout:
        waves: 3
        over: 150s
        max-offline: 8%                       # a cluster keeps its quorum even if all 8 nodes are its own
        wait-for: started                     # keeps the waves within 150 s
        across: epoch-switchover
      observe: 90s
    expect:
      - { metric: upgrades-passed, min: 1 }
      - { metric: diverged-per-upgrade, max: 0 }   # execution nodes; mainnet's seals do not wait for verifiers
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: cluster-quorum-losses, max: 0 }
      - { metric: tx-unfinished, max: 0 }
      - { metric: symptoms, max: 0 }          # such as a halt, an incorrect seal or a stall of a minute

  # `--tag main` selects the next three.
  # `flowsim new cruise` also compares sets on a healthy network and after an outage.
  - name: cruise-control
    tags: [main]
    question: Which set is fastest with 10% offline?
    profile: mainnet-2026
    nodes: &consensus-only { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 10000, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..9
    duration: { views: 300 }
    decides: [wait-to-finality-p50]
    limits: [ { metric: schedule-drift, within: 0.1% } ]   # 10 minutes of a one-week epoch
    sets:
      - { name: shipped, description: 800 ms views }
      - { name: views-600ms, epoch: { target-view-time: 600ms } }

  # A stress test: restarts and restores are far more frequent than on mainnet, so that few seeds show their effect.
  - name: divergence
    tags: [main]
    question: How often do nodes diverge under stress?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, access: 2 }
    processing: &quick { load-state: 8s }     # with restores this frequent, 10 min would leave few nodes to seal
    seeds: 1..15
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 1% }
      rollout: &waves { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }
      verifier-restarts: { before: 0s, after: 10s }
    sets:
      - { name: hcu }
      - { name: protocol-version, upgrade-study: { strategies: [protocol-version] } }
      - { name: rolling, upgrade-study: { strategies: [rolling] } }
    conditions:                                       # every strategy meets the same bug; `flowsim new bugs` has more
      - { name: bug, upgrade-study: { change: { bug: { chunks-affected: 2%, when: cold, memory: 20 } } } }

  # One run of mainnet's 409 nodes of 2025. The release changes results, and applies as soon as a node runs it.
  - name: whole-network
    tags: [main]
    question: What if 409 nodes upgrade uncoordinated?
    profile: mainnet-2025
    pipeline: &light { workload: { rate: 0.5 }, switches: { ledger: service } }   # to keep the run short
    seeds: [1]
    upgrade-study: { strategies: [rolling], change: { chunks-affected: 1% }, rollout: *waves }

  # When to restart the verifiers, and the change to flow-go that helps most. They can halt sealing only because every
  # consensus node requires approvals here, unlike on mainnet. The release changes many chunks, so that few seeds see
  # outages. docs/findings/hcu.md has other shares.
  - name: procedures
    question: Which procedure loses the least time if seals need approvals, and 3% of chunks change?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 5, access: 1 }
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..20
    decides: [sealing-lost]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 3%, release: patch }
      rollout: { roles: execution-and-verification }
      recovery: { diagnosis: 10m }
    sets:
      - { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }   # Flow's: none before
      - { name: spread, upgrade-study: { verifier-restarts: { before: 5m, after: 5m } } }
      - { name: at-height, upgrade-study: { verifier-restarts: { before: 0s, after: 10s } } }
      - { name: drain, upgrade-study: { drain: { window: 1m } } }
      - { name: max-version, upgrade-study: { verifiers: like-execution, max-version: exact } }

  # Two rules that flow-go lacks: leaders broadcast each QC at once, and nodes finalize on it.
  - name: early-finality
    question: How much does finalizing on a broadcast QC shorten finality?
    profile: mainnet-2026
    nodes: *consensus-only
    seeds: 1..10
    duration: { views: 400 }
    decides: [wait-to-finality-p50]
    sets:
      - name: shipped
      - { name: early-finality, rules: { broadcast-qc: true, finalize-on-qc: true } }

  # A staged upgrade: three waves across an epoch switchover, under three strategies, with restarts, restores and
  # joiners. It keeps the profile's 7 execution and 19 verification nodes, and shrinks the other roles to afford
  # enough seeds. The keys are explained in docs/divergence-study.md.
  - name: staged-upgrade
    question: Under which strategy do the fewest nodes diverge in a three-minute upgrade with frequent restores?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, access: 2 }
    processing: *quick
    seeds: 1..20
    upgrade-study: &staged
      strategies: [hcu, protocol-version, rolling]
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }

  # One factor: the cruise controller's integral gain. flow-go's default is 0.6, and its regression test uses 0.06. The
  # epoch starts 20 s behind schedule, to show the recovery.
  - name: integral-gain
    question: After a 20 s delay, how does an integral gain of 0.06 (ki-test) compare with flow-go's 0.6?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 2000, target-view-time: 800ms, behind-schedule: 20s }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50]
    sets:
      - name: ki-shipped
        constants: { KI: 0.6 }
      - name: ki-test
        constants: { KI: 0.06 }
    expect:
      - { metric: epoch-end-error, min: -1, max: 1 }

  # Every ordering of one node's events under five upgrade mechanisms; see docs/rare-causes.md.
  - name: limitations
    question: Which limitations does the height-coordinated upgrade still have, and what is the smallest repair?
    profile: mainnet-2026
    seeds: [1]                                        # with more seeds, the gravest outcome counts
    upgrade-study: { strategies: [hcu], orderings: all }
    sets:                                             # the columns; in flow-go, operators swap the verification nodes
      - { name: hcu-today }
      - { name: hcu-verifiers-stop, upgrade-study: { verifiers: like-execution } }
      - { name: hcu-max-version, upgrade-study: { max-version: exact } }
      - { name: protocol-version, upgrade-study: { strategies: [protocol-version] } }
      # Hypothetical: today's HCU, if snapshots lacked the version beacon.
      - { name: hcu-2024, upgrade-study: { orderings: { knowledge: memory-only } } }

  # One factor: the target view time τ0. Both sets use the same flags, wide enough for either target: mainnet's maximum
  # view duration of 910 ms would not allow 1,250 ms.
  - name: view-time
    question: How close does cruise control hold the mean view time to targets of 1,250 ms and 800 ms?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 2000, target-view-time: 800ms }
    parameters:
      hotstuff-min-timeout: 2500ms
      cruise-ctl-min-view-duration: 125ms
      cruise-ctl-max-view-duration: 1600ms
    seeds: 1..10
    duration: { epochs: 1 }
    sets:
      - name: tau0-1250
        epoch: { target-view-time: 1250ms }
      - name: tau0-800
        epoch: { target-view-time: 800ms }
    expect:
      - { metric: mean-view-time, set: tau0-1250, min: 1.2375, max: 1.2625 }  # within 1 % of τ0
      - { metric: mean-view-time, set: tau0-800, min: 0.792, max: 0.808 }
      - { metric: epoch-end-error, min: -1, max: 1 }

  # One factor: the integral gain, with 10 % of the committee offline. Each offline leader fails two views, which the
  # controller has to make up for. The working group considers 10 % safe (2024-04-25).
  - name: tenth-offline
    question: How close to its schedule does the epoch end if 10 % of the consensus nodes are offline throughout?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    faults:
      - { crash: { role: consensus, share: 10% }, during: 0s.. }
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
    expect:
      - { metric: epoch-end-error, min: -2.5, max: 2.5 }

  # The same with leaders that publish as late as they can without causing a timeout.
  - name: tenth-late
    question: How close to its schedule does the epoch end if 10 % of the leaders publish as late as they can?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    liars:
      - { late-leader: { role: consensus, share: 10% } }
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }
    expect:
      - { metric: epoch-end-error, min: -2.5, max: 2.5 }

  # A 100 s partition into Virginia, Frankfurt and the rest: no side has a quorum. See recovery-time, which is long if
  # the controller oscillates, because the error keeps leaving the ±1.25 s band.
  - name: partition
    question: How much sooner does an integral gain of 0.06 (ki-test) get back on schedule after a 100 s partition?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..12
    duration: { epochs: 1 }
    faults:
      - { partition: [ { region: us-east-1 }, { region: eu-central-1 }, rest ], during: 100s..200s }
    calm-from: 200s
    decides: [recovery-time]
    sets:
      - name: ki-shipped
      - name: ki-test
        constants: { KI: 0.06 }

  # Seven nodes, as on testnet in 2024. Before August 2024 a leader's controller observed its own block at construction
  # instead of at publication, and in a small committee a leader often succeeds itself. See target-view-duration: the
  # controller output that is needed to hold 0.80 s.
  - name: seven-nodes
    question: How much does a small committee's target view duration change if leaders observe their blocks early?
    profile: testnet-2024
    network: { broadcast: gossip }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [target-view-duration]
    sets:
      - name: at-publication
      - name: at-construction
        constants: { observe-own-block: at-construction }

  # All five roles of mainnet in 2025: 409 nodes and 5 transactions per second, from submission to seal. The working
  # group projected that block finalization time falls by 36 % and a transaction's time to finality by 15 to 18 %.
  - name: all-roles
    question: How much does the shorter view time reduce transaction latency?
    profile: mainnet-2025
    network: { broadcast: gossip }
    epoch: { views: 1000, target-view-time: 800ms }
    parameters: { cruise-ctl-min-view-duration: 125ms }
    seeds: 1..10
    duration: { views: 90 }
    warmup-views: 20
    decides: [tx-finality-p50]
    sets:
      - name: tau0-1250
        epoch: { target-view-time: 1250ms }
        hotstuff-min-timeout: 2500ms
        cruise-ctl-max-view-duration: 1600ms
      - name: tau0-800
    expect:
      - { metric: tx-unfinished, max: 0 }
      - { metric: execution-forks, max: 0 }
      - { metric: chunk-faults, max: 0 }

  # A full epoch transition (setup, DKG, cluster QC votes, switchover) in which 10 % of the nodes of every role are
  # replaced.
  - name: epoch-turnover
    question: How much time and how many views does an epoch switchover cost that replaces 10 % of every role?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: { consensus: 21, collection: 11, execution: 5, verification: 11, access: 6 }
    pipeline: { clusters: 2, workload: { rate: 2 } }
    epoch: { views: 750, target-view-time: 800ms }
    protocol:
      staking-views: 60
      dkg-phase-views: 150
      safety-threshold: 100
      extension-views: 600
      members:
        - { of: { role: consensus, count: 2 }, joins: 1 }
        - { of: { role: consensus, count: 2 }, leaves-after: 0 }
        - { of: { role: collection, count: 1 }, joins: 1 }
        - { of: { role: collection, count: 1 }, leaves-after: 0 }
        - { of: { role: execution, count: 1 }, joins: 1 }
        - { of: { role: execution, count: 1 }, leaves-after: 0 }
        - { of: { role: verification, count: 1 }, joins: 1 }
        - { of: { role: verification, count: 1 }, leaves-after: 0 }
        - { of: { role: access, count: 1 }, joins: 1 }
        - { of: { role: access, count: 1 }, leaves-after: 0 }
    seeds: 1..3
    duration: { views: 850 }
    warmup-views: 20
    sets:
      - name: base
    expect:
      - { metric: epoch-end-error, min: -1, max: 1 }
      - { metric: lost-views, max: 0 }
      - { metric: dkg-success, min: 1 }
      - { metric: joiners-late, max: 0 }

  # staged-upgrade with the 409 nodes that mainnet had in 2025. One seed gives counts, not rates.
  - name: staged-upgrade-mainnet
    question: Under which strategies do nodes diverge in the same upgrade of mainnet's 409 nodes of 2025?
    profile: mainnet-2025
    pipeline: *light
    processing: *quick
    seeds: [1]
    upgrade-study: *staged

  # Upgrades. A version boundary is announced at 60 % of an epoch and falls in the next; an execution node on the old
  # image joins in between. The working group expects that it passes the boundary and diverges if beacons are held only
  # in memory, stops at the height if its snapshot carries the beacon, and stops at the activation view with a protocol
  # version. More cases: Scenarios/Library/upgrades-*.yaml.
  - name: joiner-memory-only
    question: Which node diverges if one joins after the announcement, and beacons are held only in memory?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &upgraded { consensus: 7, collection: 4, execution: 4, verification: 5, access: 2 }
    pipeline: &one-cluster { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &short { views: 300, target-view-time: 800ms }
    protocol: &announced
      staking-views: 170
      dkg-phase-views: 15
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: &joiner [ { of: { nodes: [execution-004] }, joins: 1 } ]
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 144s, version-boundary: { height: 350, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, knowledge: memory-only, verifiers: like-execution }
      releases: &out [ { image: new, at: 0s } ]
      operators: &prompt { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..2
    duration: { time: 480s }                          # as long as the divergence window
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-joiners, min: 1, max: 1 }
      - { metric: joined-early-outdated-manifest, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }

  - name: joiner-snapshot
    question: What happens to that joiner if snapshots carry the latest version beacon?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *upgraded
    pipeline: *one-cluster
    epoch: *short
    protocol: *announced
    upgrade:
      images: *images
      strategy: { name: hcu, knowledge: snapshot, verifiers: like-execution }
      releases: *out
      operators: *prompt
    seeds: 1..2
    duration: { time: 480s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-joiners, max: 0 }
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-exposed, max: 0 }
      - { metric: finality-lost, max: 0 }

  - name: joiner-protocol-version
    question: What happens to that joiner if the protocol version selects the execution rules?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *upgraded
    pipeline: *one-cluster
    epoch: *short
    protocol:
      staking-views: 170
      dkg-phase-views: 15
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: *joiner
      governance: [ { at: 144s, protocol-version: { version: 3, view: 350 } } ]
    upgrade:
      images: &versions
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [execution-004] } } ]
      operators: *prompt
    seeds: 1..2
    duration: { time: 400s }
    sets: [ { name: base } ]
    expect:
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-exposed, max: 0 }
      - { metric: outdated-stops, min: 1 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }

  # An execution node on the new image is restored from a backup taken before the boundary. Expected: it diverges on
  # sealed blocks, no other node sees its results, and it exits on its check against the seals.
  - name: restored-before-height
    question: How is an execution node detected that is restored from before the boundary onto the new image?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *upgraded
    pipeline: *one-cluster
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: &long { views: 600, target-view-time: 800ms }
    protocol:
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images: *images
      strategy: { name: hcu, verifiers: like-execution }
      releases: *out
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 110s, backup: 40s, image: new } ]
      operators: *prompt
    seeds: 1..2
    duration: { time: 230s }
    sets: [ { name: base } ]
    expect:
      - { metric: restored-backup-manifest, min: 1, max: 1 }
      - { metric: catch-up-forks, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }

  # All nodes but two consensus nodes upgrade before activation, a few of each role at a time. Expected: those two exit,
  # and the network stays live.
  - name: rolling-with-laggards
    question: What happens in a rolling upgrade if two of ten consensus nodes never upgrade?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: { consensus: 10, collection: 6, execution: 4, verification: 5, access: 2 }
    pipeline: *one-cluster
    epoch: *long
    protocol:
      staking-views: 500
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 160 } } ]
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
      strategy: { name: protocol-version }
      # Waiting for each node to catch up would take the rollouts past the activation.
      rollouts:
        - { image: new, of: { role: consensus, count: 8 }, from: 10s, window: 80s, max-offline: 20%, wait-for: started }
        - { image: new, of: { role: collection }, from: 10s, window: 80s, max-offline: 20%, wait-for: started }
        - { image: new, of: { role: execution }, from: 10s, window: 60s, max-offline: 25%, wait-for: started }
        - { image: new, of: { role: verification }, from: 10s, window: 80s, max-offline: 20%, wait-for: started }
        - { image: new, of: { role: access }, from: 10s, window: 80s, max-offline: 50%, wait-for: started }
      operators: { downtime: 3s }
    seeds: 1..2
    duration: { time: 210s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-stops, min: 2 }
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: finality-lost, max: 15 }

# Not in flow-go: with 'verifiers: like-execution', verification nodes stop at the height of an HCU; with 'also-stop',
# all roles do; with 'memory-only', joining nodes miss the version beacon.
#
# Upgrade strategies compared: how often rejoining nodes diverge, how much downtime results, and which of the working
# group's goals each strategy meets, with a correct image and with one that has a bug on one chunk in 500. It produces
# two tables (strategy by kind of rejoin, strategy by rollout) and a scoreboard of the limitations and goals from the
# meetings of 2024-02-22 and 2024-03-28.
#
#   flowsim run Scenarios/Library/Studies/headline.yaml
#
# The same command resumes after an interruption. The tests do not run this file.
#
# How early or late a node is here is arbitrary, and it may not meet an affected chunk before the run ends. So the
# tables report whether it executes under the wrong rules at all, the probability of divergence within an hour of that,
# the time to detection and the recovery time. Only the starts of that node count, not the planned ones.
#
# Strategies:
#  - Height-coordinated upgrades (HCUs) in which verification nodes also stop at the height, which flow-go does not do;
#    "by hand", flow-go as it is, with verification nodes swapped within 8 s of the height; and all roles at their own
#    heights.
#  - Protocol versions with an image that has both rule sets; with a node whose image lacks the old rules; and with a
#    canary that runs for 150 s before the others follow.
#  - A separate execution version, and a version that waits for consensus nodes to signal readiness.
#  - A flag in the version beacons, as documented and as implemented, and a compiled-in height.
#  - Uncoordinated ("rolling") with an incompatible image.
#  - A spork, for comparison. All its starts are of new nodes, so most rejoin classes do not occur.
# flow-go has HCUs, protocol versions, rolling upgrades and sporks; its execution does not follow the protocol version
# yet.
#
# Expected for an execution node ("exposed": it executes blocks under the wrong rules):
#   rejoins, image              hcu, memory only     hcu, snapshots       versions, flags, compiled-in heights
#   before the change, new      exposed              exposed              not exposed
#   after it, old               stops                stops                stops; a compiled-in height: exposed
#   after it, new               exposed              exposed              not exposed
#   from a backup, new          exposed              exposed              not exposed
#   as a new node, old          exposed              stops                stops; a compiled-in height: exposed
#   as a new node, new          exposed              exposed              not exposed
# An image without the old rules stops where one with both continues. With the bug: if all nodes switch at one point
# (hcu, spork), they agree and incorrect results are sealed undetected. If old and new software run side by side for
# minutes (versions, flags, rolling), execution results conflict and the network halts. The canary prevents this if the
# bug triggers while it runs alone, which at 1.7 chunks per second takes five minutes on average. Two of six execution
# nodes are late in every run; where nothing stops them (compiled-in height, rolling), the network halts even without
# the bug.
#
# Scale: 7 consensus nodes, one cluster of 4, 6 execution and 12 verification nodes; a rejoining node's behaviour
# depends only on its own image, database and beacons. Epochs have 300 views, and nodes join in the second. Nodes that
# join after the change have their own grid, because the 90 s between the pause and the next epoch setup are too short
# for a DKG with 20 s phases. The height is announced 144 s ahead, with a freeze period of 10 blocks. One node of each
# role is in no rollout, and so is late. State is held by a ledger service. Operators take 40 s (median) instead of
# minutes. Clients send 0.5 transactions per second, so a block has 1.4 chunks. Executing a block takes 160 ms, a fifth
# of the block time (an assumption that sets the catch-up speed).
format: 2
scenarios:
  - name: rejoins
    question: How often does a rejoining execution node diverge, by strategy and by kind of rejoin?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 7, collection: 4, execution: 6, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: &processing { execute-block: 160ms }
    epoch: { views: 300, target-view-time: 800ms }
    protocol: &joining
      staking-views: 170
      dkg-phase-views: 25
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
    upgrade:
      images: &two-images
        - &old { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 2]
          behaviours: [ { name: metering, sensitivity: 1 } ]
          bugs: &slip [ { name: slip, chance: 0 } ]
      operators: &operators { downtime: 10s, swap-delay: { lognormal: { median: 40s, sigma: 0.6 } } }
    seeds: 1..5
    duration: { time: 450s }
    sets: [ { name: base } ]
    grid:
      role: execution
      sensitivities: [0.01, 0.0001]
      strategies:
        - name: hcu-memory-only
          protocol:
            governance: &boundary
              - { at: 1s, freeze-period: 10 }
              - { at: 144s, version-boundary: { height: 360, version: 0.42.0 } }
          upgrade:
            strategy: { name: hcu, knowledge: memory-only, verifiers: like-execution }
            releases: &released [ { image: new, at: 0s } ]
            rollouts: &others
              - image: new
                of: &consensus
                  nodes: [consensus-001, consensus-002, consensus-003, consensus-004, consensus-005, consensus-006]
                from: 25s
                window: 60s
                max-offline: 15%
              - image: new
                of: { nodes: [collection-001, collection-002, collection-003, access-001, access-002] }
                from: 25s
                window: 60s
                max-offline: 34%
        - &by-hcu
          name: hcu
          protocol: { governance: *boundary }
          upgrade:
            strategy: { name: hcu, verifiers: like-execution }
            releases: *released
            rollouts: *others
        - &by-hcu-verifiers-by-hand
          name: hcu-verifiers-by-hand
          protocol: { governance: *boundary }
          upgrade:
            strategy: { name: hcu }
            releases: *released
            rollouts:
              - { image: new, of: *consensus, from: 25s, window: 60s, max-offline: 15% }
              - image: new
                of: &verifiers
                  nodes: [verification-001, verification-002, verification-003, verification-004, verification-005,
                    verification-006, verification-007, verification-008, verification-009, verification-010,
                    verification-011]
                from: 280s
                window: 16s
        - &by-hcu-all-roles
          name: hcu-all-roles
          protocol: { governance: *boundary }
          upgrade:
            strategy: { name: hcu, also-stop: { consensus: 0, collection: 0, verification: 0, access: 0 } }
            releases: *released
        - &by-version
          name: version
          protocol:
            governance: &version [ { at: 144s, protocol-version: { version: 3, view: 360 } } ]
          upgrade:
            images: &old-and-both
              - *old
              - name: new
                version: 0.42.0
                protocol-versions: [0, 3]
                behaviours: &from-3 [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
                bugs: *slip
            strategy: { name: protocol-version }
            releases: *released
            rollouts: &in-time
              - { image: new, of: *consensus, from: 25s, window: 60s, max-offline: 15% }
              - image: new
                of: &other-roles
                  nodes: [collection-001, collection-002, collection-003, execution-001, execution-002, execution-003,
                    execution-004, verification-001, verification-002, verification-003, verification-004,
                    verification-005, verification-006, verification-007, verification-008, verification-009,
                    verification-010, verification-011, access-001, access-002]
                from: 25s
                window: 60s
                max-offline: 34%
        - &by-version-new-rules-only
          name: version-new-rules-only
          protocol: { governance: *version }
          upgrade:
            images: &three-images
              - *old
              - { name: both, version: 0.42.0, protocol-versions: [0, 3], behaviours: *from-3, bugs: *slip }
              - { name: new, version: 0.43.0, protocol-versions: [3, 3], behaviours: *from-3, bugs: *slip }
            strategy: { name: protocol-version }
            releases: &both-released [ { image: both, at: 0s } ]
            rollouts: &both-in-time
              - { image: both, of: *consensus, from: 25s, window: 60s, max-offline: 15% }
              - { image: both, of: *other-roles, from: 25s, window: 60s, max-offline: 34% }
        - &by-version-canary
          name: version-canary
          protocol: { governance: *version }
          upgrade:
            images: *old-and-both
            strategy: { name: protocol-version }
            releases: *released
            rollouts:
              - { image: new, of: *consensus, from: 25s, window: 60s, max-offline: 15% }
              - image: new
                of: { nodes: [execution-001, execution-002, execution-003, execution-004] }
                from: 25s
                window: 20s
                waves: [ { canaries: 1, soak: 150s }, { rest: true } ]
                gate: true
                max-offline: 34%
              - image: new
                of:
                  nodes: [collection-001, collection-002, collection-003, verification-001, verification-002,
                    verification-003, verification-004, verification-005, verification-006, verification-007,
                    verification-008, verification-009, verification-010, verification-011, access-001, access-002]
                from: 200s
                window: 60s
                max-offline: 34%
        - &by-execution-version
          name: execution-version
          protocol: { governance: [ { at: 144s, execution-version: { version: 1, view: 360 } } ] }
          upgrade:
            images:
              - { name: old, version: 0.41.0 }
              - name: new
                version: 0.42.0
                execution-versions: [0, 1]
                behaviours: [ { name: metering, sensitivity: 1, execution-version: 1 } ]
                bugs: *slip
            strategy: { name: component-versions }
            releases: *released
            rollouts: &executing-roles
              - image: new
                of: { nodes: [execution-001, execution-002, execution-003, execution-004] }
                from: 25s
                window: 60s
                max-offline: 34%
              - { image: new, of: *verifiers, from: 25s, window: 60s, max-offline: 34% }
        - &by-when-ready
          name: when-ready
          upgrade:
            images: *old-and-both
            strategy: { name: when-ready, share: 80%, within: 100 }
            releases: *released
            rollouts:
              - { image: new, of: *consensus, from: 195s, window: 60s, max-offline: 15% }
              - { image: new, of: *other-roles, from: 25s, window: 60s, max-offline: 34% }
        - &by-beacon-flag
          name: beacon-flag
          protocol: { governance: *boundary }
          upgrade:
            images: &flagged
              - *old
              - name: new
                version: 0.42.0
                protocol-versions: [0, 2]
                behaviours: [ { name: metering, sensitivity: 1, from-version: 0.42.0 } ]
                bugs: *slip
            strategy: { name: beacon-flag, flips: at-height }
            rollouts: *executing-roles
        - &by-beacon-flag-as-coded
          name: beacon-flag-as-coded
          protocol: { governance: *boundary }
          upgrade:
            images: *flagged
            strategy: { name: beacon-flag, flips: when-known }
            rollouts: *executing-roles
        - &by-compiled-height
          name: compiled-height
          upgrade:
            images:
              - *old
              - name: new
                version: 0.42.0
                protocol-versions: [0, 2]
                behaviours: [ { name: metering, sensitivity: 1, from-height: 360 } ]
                bugs: *slip
            strategy: { name: compiled-height }
            rollouts: *executing-roles
        - &by-rolling
          name: rolling
          upgrade:
            strategy: { name: rolling }
            specified: [ { image: new, from-height: 360 } ]
            rollouts:
              - { image: new, of: *consensus, from: 258s, window: 60s, max-offline: 15% }
              - { image: new, of: *other-roles, from: 258s, window: 60s, max-offline: 34% }
        - &by-spork
          name: spork
          upgrade: { strategy: { name: spork, image: new, at: 288s, preparation: 20s } }
      cases:
        - { name: as-planned }
        - name: crashed
          of: &late { nodes: [execution-005] }
          upgrade: { mistakes: [ { act: crash, of: *late, at: 220s } ] }
        - name: swapped-early
          of: *late
          upgrade: &early { mistakes: [ { act: swap, of: *late, at: 240s, image: new } ] }
        - { name: absent-back-old, of: *late, faults: &absent [ { crash: *late, during: 260s..320s } ] }
        - name: absent-back-new
          of: *late
          faults: *absent
          upgrade: &staged { mistakes: [ { act: stage, of: *late, at: 300s, image: new } ] }
        - name: restored
          of: *late
          upgrade: &backup { mistakes: [ { act: restore-backup, of: *late, at: 350s, backup: 200s, image: new } ] }
        - name: joined-before-old
          of: &joiner { nodes: [execution-006] }
          protocol: &joins { members: [ { of: *joiner, joins: 1 } ] }
        - name: joined-before-new
          of: *joiner
          protocol: *joins
          upgrade: { initial: [ { image: new, of: *joiner } ] }
        - { name: slip-as-planned, bug-chance: 0.002 }
        - { name: slip-swapped-early, of: *late, upgrade: *early, bug-chance: 0.002 }
        - { name: slip-absent-back-new, of: *late, faults: *absent, upgrade: *staged, bug-chance: 0.002 }
        - { name: slip-restored, of: *late, upgrade: *backup, bug-chance: 0.002 }
        - { name: slip-joined-before-old, of: *joiner, protocol: *joins, bug-chance: 0.002 }
      scoreboard:
        - name: 'limitation 1 absent: every role is held to the change'
          all: [ { case: as-planned, metric: outdated-nodes, max: 0 } ]
        - name: 'limitation 2 absent: nobody need stand by'
          all: [ { case: as-planned, metric: execution-lost, max: 10 } ]
        - name: 'limitation 3 absent: who joins later knows'
          all: [ { case: joined-before-old, metric: exposed-restarts, max: 0 } ]
        - name: 'limitation 4 absent: too new is held as well'
          all:
            - { case: swapped-early, metric: upgraded-early-exposed, max: 0 }
            - { case: absent-back-new, metric: returned-upgraded-exposed, max: 0 }
            - { case: restored, metric: restored-backup-exposed, max: 0 }
        - name: 'goal i: upgrades of all roles'
          all:
            - { case: as-planned, metric: outdated-nodes, max: 0 }
            - { case: as-planned, metric: upgrades-passed, min: 1 }
        - name: 'goal ii: no restarts at an agreed time'
          all:
            - { case: as-planned, metric: execution-lost, max: 10 }
            - { case: as-planned, metric: exposed-restarts, max: 0 }
        - name: 'goal iii: robust, and no ambiguity later'
          all:
            - { case: restored, metric: exposed-restarts, max: 0 }
            - { case: joined-before-old, metric: exposed-restarts, max: 0 }
            - { case: joined-before-old, metric: version-ambiguity, max: 0 }
        - name: 'with a slip: limitation 1 absent: every role is held to the change'
          all: [ { case: slip-as-planned, metric: outdated-nodes, max: 0 } ]
        - name: 'with a slip: limitation 2 absent: nobody need stand by'
          all: [ { case: slip-as-planned, metric: execution-lost, max: 10 } ]
        - name: 'with a slip: limitation 3 absent: who joins later knows'
          all: [ { case: slip-joined-before-old, metric: exposed-restarts, max: 0 } ]
        - name: 'with a slip: limitation 4 absent: too new is held as well'
          all:
            - { case: slip-swapped-early, metric: upgraded-early-exposed, max: 0 }
            - { case: slip-absent-back-new, metric: returned-upgraded-exposed, max: 0 }
            - { case: slip-restored, metric: restored-backup-exposed, max: 0 }
        - name: 'with a slip: goal i: upgrades of all roles'
          all:
            - { case: slip-as-planned, metric: outdated-nodes, max: 0 }
            - { case: slip-as-planned, metric: upgrades-passed, min: 1 }
        - name: 'with a slip: goal ii: no restarts at an agreed time'
          all:
            - { case: slip-as-planned, metric: execution-lost, max: 10 }
            - { case: slip-as-planned, metric: exposed-restarts, max: 0 }
        - name: 'with a slip: goal iii: robust, and no ambiguity later'
          all:
            - { case: slip-restored, metric: exposed-restarts, max: 0 }
            - { case: slip-joined-before-old, metric: exposed-restarts, max: 0 }
            - { case: slip-joined-before-old, metric: version-ambiguity, max: 0 }
  - name: goes-on
    question: In how many runs does the network stay live if two execution nodes are late?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    processing: *processing
    epoch: { views: 300, target-view-time: 800ms }
    protocol: *joining
    upgrade: { images: *two-images, operators: *operators }
    seeds: 1..20
    duration: { time: 450s }
    sets: [ { name: base } ]
    grid:
      role: execution
      sensitivities: [0.01]
      # No node joins, so hcu-memory-only would repeat hcu.
      strategies: [ *by-hcu, *by-hcu-verifiers-by-hand, *by-hcu-all-roles, *by-version, *by-version-new-rules-only,
        *by-version-canary, *by-execution-version, *by-when-ready, *by-beacon-flag, *by-beacon-flag-as-coded,
        *by-compiled-height, *by-rolling, *by-spork ]
      cases: [ { name: as-planned }, { name: slip-as-planned, bug-chance: 0.002 } ]
      scoreboard:
        - name: the network goes on
          all:
            - { case: as-planned, metric: finality-lost, max: 60 }
            - { case: as-planned, metric: missing-approvals, max: 0 }
        - name: 'with a slip: the network goes on'
          all:
            - { case: slip-as-planned, metric: finality-lost, max: 60 }
            - { case: slip-as-planned, metric: missing-approvals, max: 0 }
        - name: no wrong block is sealed
          all: [ { case: as-planned, metric: unnoticed-wrong-seals, max: 0 } ]
        - name: 'with a slip: no wrong block is sealed'
          all: [ { case: slip-as-planned, metric: unnoticed-wrong-seals, max: 0 } ]
  - name: late-joiners
    question: How often does an execution node diverge that joins after the change?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    processing: *processing
    epoch: { views: 300, target-view-time: 800ms }
    protocol: *joining
    upgrade: { images: *two-images, operators: *operators }
    seeds: 1..5
    duration: { time: 560s }
    sets: [ { name: base } ]
    grid:
      role: execution
      sensitivities: [0.01, 0.0001]
      strategies:
        - name: hcu-memory-only
          protocol:
            governance: &boundary-265
              - { at: 1s, freeze-period: 10 }
              - { at: 100s, version-boundary: { height: 265, version: 0.42.0 } }
          upgrade:
            strategy: { name: hcu, knowledge: memory-only, verifiers: like-execution }
            releases: *released
            rollouts: *others
        - name: hcu
          protocol: { governance: *boundary-265 }
          upgrade:
            strategy: { name: hcu, verifiers: like-execution }
            releases: *released
            rollouts: *others
        - name: version
          protocol: { governance: [ { at: 100s, protocol-version: { version: 3, view: 265 } } ] }
          upgrade:
            images: *old-and-both
            strategy: { name: protocol-version }
            releases: *released
            rollouts: *in-time
        - name: compiled-height
          upgrade:
            images:
              - *old
              - name: new
                version: 0.42.0
                protocol-versions: [0, 2]
                behaviours: [ { name: metering, sensitivity: 1, from-height: 265 } ]
            strategy: { name: compiled-height }
            rollouts: *executing-roles
        - name: rolling
          upgrade:
            strategy: { name: rolling }
            specified: [ { image: new, from-height: 265 } ]
            rollouts:
              - { image: new, of: *consensus, from: 182s, window: 60s, max-offline: 15% }
              - { image: new, of: *other-roles, from: 182s, window: 60s, max-offline: 34% }
        - name: spork
          upgrade: { strategy: { name: spork, image: new, at: 212s, preparation: 20s } }
      cases:
        - { name: as-planned }
        - { name: joined-after-old, of: *joiner, protocol: { members: [ { of: *joiner, joins: 2 } ] } }
        - name: joined-after-new
          of: *joiner
          protocol: { members: [ { of: *joiner, joins: 2 } ] }
          upgrade: { initial: [ { image: new, of: *joiner } ] }
  - name: two-triggers
    question: How often does a node diverge that misses two changes and returns on the newest image?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    processing: *processing
    epoch: { views: 1000, target-view-time: 800ms }
    protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
    upgrade:
      images:
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - { name: mid, version: 0.42.0, protocol-versions: [0, 2], behaviours: [ { name: metering, sensitivity: 1 } ] }
        - { name: new, version: 0.43.0, protocol-versions: [0, 2], behaviours: [ { name: pricing, sensitivity: 1 } ] }
      operators: *operators
    seeds: 1..5
    duration: { time: 480s }
    sets: [ { name: base } ]
    grid:
      role: execution
      sensitivities: [0.01, 0.0001]
      strategies:
        - name: hcu
          protocol:
            governance:
              - { at: 1s, freeze-period: 10 }
              - { at: 20s, version-boundary: { height: 150, version: 0.42.0 } }
              - { at: 250s, version-boundary: { height: 450, version: 0.43.0 } }
          upgrade:
            strategy: { name: hcu, verifiers: like-execution }
            releases: [ { image: mid, at: 0s }, { image: new, at: 300s } ]
        - name: version
          protocol:
            governance: &two-versions
              - { at: 20s, protocol-version: { version: 3, view: 150 } }
              - { at: 250s, protocol-version: { version: 4, view: 450 } }
          upgrade:
            images:
              - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
              - name: new
                version: 0.43.0
                protocol-versions: [0, 4]
                behaviours: &three
                  - { name: metering, sensitivity: 1, protocol-version: 3 }
                  - { name: pricing, sensitivity: 1, protocol-version: 4 }
            strategy: { name: protocol-version }
            releases: *released
            rollouts:
              - { image: new, of: *consensus, from: 25s, window: 60s, max-offline: 15% }
              - { image: new, of: *other-roles, from: 25s, window: 60s, max-offline: 34% }
        - name: version-newest-rules-only
          protocol: { governance: *two-versions }
          upgrade:
            images:
              - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
              - { name: all, version: 0.42.0, protocol-versions: [0, 4], behaviours: *three }
              - name: new
                version: 0.43.0
                protocol-versions: [4, 4]
                behaviours: [ { name: pricing, sensitivity: 1, protocol-version: 4 } ]
            strategy: { name: protocol-version }
            releases: [ { image: all, at: 0s } ]
            rollouts:
              - { image: all, of: *consensus, from: 25s, window: 60s, max-offline: 15% }
              - { image: all, of: *other-roles, from: 25s, window: 60s, max-offline: 34% }
        - name: rolling
          upgrade:
            strategy: { name: rolling }
            specified: [ { image: mid, from-height: 150 }, { image: new, from-height: 450 } ]
            rollouts:
              - { image: mid, of: *consensus, from: 90s, window: 60s, max-offline: 15% }
              - { image: mid, of: *other-roles, from: 90s, window: 60s, max-offline: 34% }
              - { image: new, of: *consensus, from: 330s, window: 60s, max-offline: 15% }
              - { image: new, of: *other-roles, from: 330s, window: 60s, max-offline: 34% }
      cases:
        - { name: as-planned }
        - name: absent-across-both
          of: *late
          faults: [ { crash: *late, during: 95s..400s } ]
          upgrade: { mistakes: [ { act: stage, of: *late, at: 350s, image: new } ] }

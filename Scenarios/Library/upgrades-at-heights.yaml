# Not in flow-go: with 'verifiers: like-execution', verification nodes stop at the height of an HCU; with 'memory-only',
# joining nodes miss the version beacon.
#
# Height-coordinated upgrades (HCUs) of execution nodes, compared with upgrades by protocol version, with nodes that
# join or rejoin around them. The cases are incidents and thought experiments of the working group on upgrades (meetings
# of 2024-02-22 to 2025-02-27, flow-go's stop control and version beacon, FLIP 298). Expected:
#  - hcu-disciplined: no fork. Execution and sealing pause until the second execution node is back; finalization does
#    not. The second of five swaps (lognormal, median 60 s, sigma 0.6) completes after 45 s (median; p99 94 s).
#  - joiner-*: the beacon is emitted at 60 % of an epoch, the boundary is at 20 % of the next, and a node on the old
#    image bootstraps in between. If beacons are held only in memory, it passes the boundary and diverges; sealing can
#    then stall while verifiers wait for chunk data that only it has. If snapshots carry the beacon, it stops at the
#    height; with protocol versions, at the view.
#  - restored-*: an execution node on the new image is restored from a backup taken before the boundary. Under an HCU it
#    diverges on sealed blocks, sends no receipts, and exits on its check against the seals. An image with both rule
#    sets is safe; one without the old rules exits at the first old block, which is also safe.
#  - crash-staged: an execution node with the new image staged crashes before the boundary, and its supervisor restarts
#    it on that image; the probability per node is 1 - exp(-crash rate x lead time). The first affected block is sealed
#    by the time it is back, so it forks while catching up (catch-up-forks). No verifier sees its results, and only its
#    own check detects it, after about a minute.
#  - stale-verifiers-*: with 5 of 20 verifiers outdated, a chunk is assigned only to those with probability
#    C(5,3)/C(20,3) = 0.0088, which stalls sealing. With all outdated, sealing always stalls. Safety holds.
#
# Scale: 7 consensus nodes, one cluster of 4 and 5 execution nodes instead of mainnet's 94, 109 and 7; epochs of 300 and
# 1,000 views instead of 483,000; a freeze period of 10 blocks instead of 1,000, as boundaries are two minutes ahead
# instead of days; median swaps of 20 to 60 s instead of 5 min. DKG phases shorter than 15 views can fail the DKG, and
# no node joins in epoch fallback mode. The new rules affect every chunk unless 'sensitivity' is below 1. State is held
# by a ledger service.
format: 2
scenarios:
  - name: hcu-disciplined
    question: How much downtime does a height-coordinated upgrade cause if all operators follow the plan?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: { views: 1000, target-view-time: 800ms }
    protocol: &boundary-80
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.01 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: [ { image: new, of: { role: verification }, from: 30s, window: 70s } ]
      operators: { downtime: 10s, swap-delay: { lognormal: { median: 60s, sigma: 0.6 } } }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: lone-execution-forks, max: 0 }
      - { metric: split-execution-forks, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: execution-pause, min: 15, max: 110 }
      - { metric: finality-lost, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
  - name: joiner-memory-only
    question: Does a node that joins between announcement and boundary diverge if beacons are held only in memory?
    profile: mainnet-2025
    nodes: &joining { consensus: 7, collection: 4, execution: 5, verification: 6, access: 3 }
    pipeline: *pipeline
    epoch: &epoch { views: 300, target-view-time: 800ms }
    protocol: &announced
      staking-views: 170
      dkg-phase-views: 15
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: [ { of: { nodes: [execution-005] }, joins: 1 } ]
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 144s, version-boundary: { height: 360, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, knowledge: memory-only, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      operators: &operators { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..3
    duration: { time: 400s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-joiners, min: 1, max: 1 }
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-manifest, min: 1, max: 1 }
      - { metric: finality-lost, max: 0 }
  - name: joiner-snapshot
    question: Does the joining node diverge if snapshots carry the latest version beacon?
    profile: mainnet-2025
    nodes: *joining
    pipeline: *pipeline
    epoch: *epoch
    protocol: *announced
    upgrade:
      images: *images
      strategy: { name: hcu, knowledge: snapshot, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 400s }
    sets: [ { name: base } ]
    expect:
      - { metric: outdated-joiners, max: 0 }
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-exposed, max: 0 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: outdated-stops, min: 5 }
      - { metric: finality-lost, max: 0 }
  - name: joiner-protocol-version
    question: Does the joining node diverge if the protocol version selects the execution rules?
    profile: mainnet-2025
    nodes: *joining
    pipeline: *pipeline
    epoch: *epoch
    protocol:
      staking-views: 170
      dkg-phase-views: 15
      safety-threshold: 30
      extension-views: 100
      join-phase: committed
      members: [ { of: { nodes: [execution-005] }, joins: 1 } ]
      governance:
        - { at: 144s, protocol-version: { version: 3, view: 360 } }
    upgrade:
      images: &versions
        - name: dual
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: &at-3 [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
        - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
        - { name: dropped, version: 0.43.0, protocol-versions: [3, 3], behaviours: *at-3 }
      strategy: { name: protocol-version }
      initial: [ { image: old, of: { nodes: [execution-005] } } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 400s }
    sets: [ { name: base } ]
    expect:
      - { metric: joined-early-outdated-starts, min: 1, max: 1 }
      - { metric: joined-early-outdated-exposed, max: 0 }
      - { metric: outdated-stops, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: finality-lost, max: 0 }
      - { metric: upgrades-passed, min: 1, max: 1 }
  - name: restored-hcu
    question: Does an execution node on the new image diverge if it is restored from before the boundary?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: &long { views: 1000, target-view-time: 800ms }
    protocol: *boundary-80
    upgrade:
      images: *images
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 130s, backup: 40s, image: new } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: restored-backup-starts, min: 1 }
      - { metric: restored-backup-exposed, min: 1 }
      - { metric: restored-backup-manifest, min: 1 }
      - { metric: catch-up-forks, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: execution-forks, max: 0 }
      - { metric: diverged-executors, min: 1 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: restored-keeps-both
    question: Does the restored node diverge if its image has both rule sets, selected by protocol version?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: *long
    protocol: &version-80
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 80 } } ]
    upgrade:
      images: *versions
      strategy: { name: protocol-version }
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 130s, backup: 40s, image: dual } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: exposed-restarts, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: outdated-stops, max: 0 }
      - { metric: restarts, min: 1 }
      - { metric: upgrades-passed, min: 1 }
  - name: restored-dropped-old
    question: Does the restored node diverge if its image no longer has the old rules?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: { load-state: 8s }   # the restored node must be back within the run
    epoch: *long
    protocol: *version-80
    upgrade:
      images: *versions
      strategy: { name: protocol-version }
      mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 130s, backup: 40s, image: dropped } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: exposed-restarts, max: 0 }
      - { metric: catch-up-forks, max: 0 }
      - { metric: outdated-stops, min: 1 }
      - { metric: finality-lost, max: 0 }
  - name: crash-staged
    question: What happens if an execution node crashes before the boundary with the new image already staged?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *long
    protocol: *boundary-80
    upgrade:
      images: *images
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { image: new, at: 0s } ]
      mistakes:
        - { act: stage, of: { role: execution }, at: 30s, image: new }
        - { act: crash, of: { nodes: [execution-003] }, at: 45s }
      operators: { downtime: 10s, execution-downtime: 1s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..3
    duration: { time: 150s }
    sets: [ { name: base } ]
    expect:
      - { metric: execution-pause, min: 9, max: 15 }
      - { metric: upgraded-early-starts, min: 1, max: 1 }
      - { metric: upgraded-early-exposed, min: 1, max: 1 }
      - { metric: upgraded-early-manifest, min: 1, max: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: split-execution-forks, max: 0 }
      - { metric: catch-up-forks, min: 1, max: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: diverged-executors, min: 1, max: 1 }
      - { metric: undetected, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: stale-verifiers-few
    question: Does sealing stall if 25 % of the verification nodes are outdated at the boundary?
    may-halt: true
    profile: mainnet-2025
    nodes: &verifiers { consensus: 7, collection: 4, execution: 5, verification: 20, access: 3 }
    pipeline: *pipeline
    epoch: *long
    protocol: *boundary-80
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.05 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: [ { image: new, of: { role: verification, count: 15 }, from: 78s } ]
      operators: &slow { downtime: 5s, swap-delay: { lognormal: { median: 40s, sigma: 0.3 } } }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: lone-execution-forks, max: 0 }
      - { metric: wrong-approvals, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: stale-verifiers-all
    question: Does sealing stall if all verification nodes are outdated at the boundary?
    may-halt: true
    profile: mainnet-2025
    nodes: *verifiers
    pipeline: *pipeline
    epoch: *long
    protocol: *boundary-80
    upgrade:
      images: *images
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      operators: *slow
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: lone-execution-forks, max: 0 }
      - { metric: split-execution-forks, max: 0 }
      - { metric: missing-approvals, min: 20 }
      - { metric: wrong-approvals, max: 0 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, min: 120 }

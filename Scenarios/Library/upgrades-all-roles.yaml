# Not in flow-go: verification nodes stop at the height of an HCU, as with 'like-execution', and so do the other roles
# ('also-stop').
#
# Height-coordinated upgrades of all roles: every node stops at its assigned height and restarts on the new image.
# flow-go stops only execution nodes; the working group asked about stopping every role (meetings of 2024-03-28 and
# 2024-05-04). Expected:
#  - all-roles-at-once: all nodes stop at the boundary. Finalization stalls until a quorum of consensus nodes is back:
#    the 14th of 20 swaps (lognormal, median 20 s, sigma 0.6) completes after about 26 s.
#  - all-roles-in-turn: consensus and collection nodes stop one by one over 280 blocks, about four minutes, during which
#    old and new software run side by side. Finalization stays live, with short stalls: an offline leader fails its own
#    view and the one before.
#
# Scale: 20 consensus nodes instead of 94, one cluster of 6; the median swap takes 20 s instead of 5 min.
format: 2
scenarios:
  - name: all-roles-at-once
    question: How much downtime does an upgrade cause if all nodes stop at one height?
    may-halt: true
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 20, collection: 6, execution: 4, verification: 9, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 700, target-view-time: 800ms }
    protocol: &boundary-80
      staking-views: 500
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade:
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: hcu, also-stop: { collection: 0, consensus: 0, verification: 0, access: 0 } }
      releases: [ { image: new, at: 0s } ]
      operators: &operators { swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
    seeds: 1..3
    duration: { time: 330s }
    sets: [ { name: base } ]
    expect:
      - { metric: consensus-quorum-losses, min: 1 }
      - { metric: finality-lost, min: 5, max: 40 }
      - { metric: execution-forks, max: 0 }
      - { metric: exposed-restarts, max: 0 }
  - name: all-roles-in-turn
    question: How much downtime does it cause if consensus and collection nodes stop one by one?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *boundary-80
    upgrade:
      images: *images
      strategy: { name: hcu, also-stop: { collection: 0..280, consensus: 0..280, verification: 0, access: 0..60 } }
      releases: [ { image: new, at: 0s } ]
      operators: *operators
    seeds: 1..3
    duration: { time: 330s }
    sets: [ { name: base } ]
    expect:
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: finality-lost, max: 2 }
      - { metric: outdated-stops, min: 37, max: 42 }
      - { metric: execution-forks, max: 0 }
      - { metric: exposed-restarts, max: 0 }

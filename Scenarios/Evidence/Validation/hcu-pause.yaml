# The execution pause of a height-coordinated upgrade in which all operators follow the plan. `flowsim validate --only
# hcu-pause` simulates this file and compares it with the recorded pauses (Data/hcu-mainnet.csv).
#
# "By hand" is the default operator delay, an assumption: median 5 min, sigma 0.6. A restart loads the state for 10 min
# (flow-go issue 8308), or connects to a ledger service in 8 s. Both times come from mainnet's recorded pauses, so they
# predict nothing. The pause is the second smallest of the nodes' downtimes, plus 1 to 4 s, because a node exits
# only once the boundary is finalized.
#
# All seven execution nodes are simulated, since the pause is an order statistic over them. The other roles only have to
# finalize a block every 0.8 s. The freeze period is 10 blocks instead of 1,000, and both images execute identically.
format: 2
scenarios:
  - name: in-process-by-hand
    question: How long is the pause if operators swap and each node loads its state?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 7, verification: 6, access: 3 }
    pipeline: &in-process { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: in-process } }
    epoch: &epoch { views: 4000, target-view-time: 800ms }
    protocol: &boundary
      staking-views: 3800
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 80, version: 0.42.0 } }
    upgrade: &by-hand
      images: &images [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
      strategy: &strategy { name: hcu }
      releases: &releases [ { image: new, at: 0s } ]
    seeds: 1..20
    duration: { time: 1500s }
    sets: [ { name: base } ]
  - name: in-process-at-once
    question: How long if something swaps the moment that a node ends?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *in-process
    epoch: *epoch
    protocol: *boundary
    upgrade: &at-once
      images: *images
      strategy: *strategy
      releases: *releases
      operators: { swap-delay: 0s }
    seeds: 1..20
    duration: { time: 720s }
    sets: [ { name: base } ]
  - name: service-by-hand
    question: How long if operators swap and a ledger service holds the state?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: &service { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: *epoch
    protocol: *boundary
    upgrade: *by-hand
    seeds: 1..60
    duration: { time: 800s }
    sets: [ { name: base } ]
  - name: service-at-once
    question: How long if something swaps the moment that a node ends, and a ledger service holds the state?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *service
    epoch: *epoch
    protocol: *boundary
    upgrade: *at-once
    seeds: 1..60
    duration: { time: 120s }
    sets: [ { name: base } ]

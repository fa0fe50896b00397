# How many views can an epoch have, and how short can views be? The working group asked this in January 2024 (flow-go
# issue 5302). The slack that absorbs slow and offline nodes is the leaders' publication delay.
#
#   flowsim run Scenarios/Library/Studies/views-per-epoch.yaml
format: 2
scenarios:
  - name: since-february-2024
    question: With faster signatures, how many views can an epoch have without less slack than before?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: &consensus { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { target-duration: 168h }
    parameters: &by-rule
      cruise-ctl-max-view-duration: target-view-time + 110ms
      hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
    seeds: 1..8
    duration: { views: 1000 }
    sets: &before
      # 1.25 s per view, the flags of that time, and signature verification that takes 4.4 times as long
      - name: before
        epoch: { views: 483000, target-duration: 168h }
        flags: --hotstuff-min-timeout=2500ms --cruise-ctl-min-view-duration=600ms --cruise-ctl-max-view-duration=1600ms
        processing: { check-signature: 6.6ms }
    sweep:
      views: [600000, 650000, 700000, 756000]
    conditions: &trouble
      - { name: tenth-away, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - name: fifth-slow
        faults: [ { slow-node: { factor: 5 }, of: { role: consensus, share: 20% }, during: 0s.. } ]
    limits: [ { metric: publication-delay, min: 0, than: before } ]
    decides: [wait-to-finality-p50]

  # Without faults, each millisecond less per view is a millisecond less slack. But the slack is there for slow and
  # offline nodes, and those now use less of it than before.
  - name: below-800ms
    question: How short can views be while keeping the previous slack with slow or offline nodes?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus
    parameters: *by-rule
    seeds: 1..8
    duration: { views: 1000 }
    sets: *before
    sweep:
      target-view-time: [600ms, 650ms, 700ms, 750ms, 800ms]
    conditions: *trouble
    limits: [ { metric: publication-delay, min: 0, than: before, in: [tenth-away, fifth-slow] } ]
    decides: [wait-to-finality-p50]

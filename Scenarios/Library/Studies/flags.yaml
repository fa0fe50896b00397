# Consensus nodes with mixed flags, as during the days in which operators restart, compared with setting the flags for
# all nodes at one view through the protocol state. The old timeout is 2.5 s, the new one flow-go's 1.045 s. Four of 40
# consensus nodes are offline, so views fail and timeouts matter.
#
# Expected: a node times out as soon as more than a third of the weight has (a partial TC), whatever its own timeout. So
# the shorter timeout applies once more than a third use it: 50 % is as good as all new, and 25 % as bad as all old. A
# rollout takes effect in one step, not gradually. Set through the protocol state, all nodes change at the same view.
# Results: docs/findings/consensus.md.
format: 2
scenarios:
  - name: alike
    question: What does the new timeout gain if all nodes use it?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: &nodes { consensus: 40, collection: 4, execution: 3, verification: 4, access: 1 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: &epoch { views: 10000, target-view-time: 800ms }
    faults: &off [ { crash: { role: consensus, count: 4 }, during: 0s.. } ]
    seeds: &seeds 1..6
    duration: &duration { time: 1h }     # shorter runs understate p99
    decides: &decides [block-rate, wait-to-finality-p99]
    sets:
      - { name: old, hotstuff-min-timeout: 2500ms }
      - { name: new, hotstuff-min-timeout: 1045ms }
  - name: half
    question: What does the new timeout gain if half of the nodes use it?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    faults: *off
    upgrade:
      images: &images
        - { name: old-flags, version: 0.42.0 }
        - { name: new-flags, version: 0.42.0, parameters: { hotstuff-min-timeout: 1045ms } }
      initial: [ { image: new-flags, of: { role: consensus, share: 50% } } ]
    seeds: *seeds
    duration: *duration
    decides: *decides
    sets: &old [ { name: old, hotstuff-min-timeout: 2500ms } ]
  - name: quarter
    question: What does the new timeout gain if 25 % of the nodes use it?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    faults: *off
    upgrade:
      images: *images
      initial: [ { image: new-flags, of: { role: consensus, share: 25% } } ]
    seeds: *seeds
    duration: *duration
    decides: *decides
    sets: *old
  - name: at-a-view
    question: What does the new timeout gain if the protocol state sets it for all nodes early in the run?
    profile: mainnet-2025
    network: { broadcast: gossip }
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    faults: *off
    protocol:
      staking-views: 9700
      dkg-phase-views: 75
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 1s, parameters: { view: 60, hotstuff-min-timeout: 1045ms } } ]
    seeds: *seeds
    duration: *duration
    decides: *decides
    sets: *old

# A mainnet-size network across an epoch switchover at which 10 % of the nodes of every role are replaced.
#
# Expected: no view fails, the epoch ends within 1 s of its target, the DKG succeeds for all participants, and all
# joining nodes have caught up well in advance.
#
# Scale: all 409 nodes, with 86 of 94 consensus nodes in the DKG; 4 transactions per second; an epoch of 4,000 views
# instead of 756,000, with a staking phase of 200 (mainnet: 720,000), three DKG phases of 900 (mainnet: 3,000), and
# flow-go's safety threshold of 1,000.
# Digest of seed 1 (checked by .ci/run full): 5890efc5276c4aed266ac826b0fed60f
format: 2
scenarios:
  - name: mainnet-turnover
    question: Does an epoch switchover that replaces 10 % of every role stall mainnet or delay the epoch?
    profile: mainnet-2025
    network: { broadcast: gossip }
    pipeline: { workload: { rate: 4 } }
    epoch: { views: 4000, target-view-time: 800ms }
    protocol:
      staking-views: 200
      dkg-phase-views: 900
      members:
        - { of: { role: consensus, share: 10% }, joins: 1 }
        - { of: { role: consensus, share: 10% }, leaves-after: 0 }
        - { of: { role: collection, share: 10% }, joins: 1 }
        - { of: { role: collection, share: 10% }, leaves-after: 0 }
        - { of: { role: execution, count: 1 }, joins: 1 }
        - { of: { role: execution, count: 1 }, leaves-after: 0 }
        - { of: { role: verification, share: 10% }, joins: 1 }
        - { of: { role: verification, share: 10% }, leaves-after: 0 }
        - { of: { role: access, share: 10% }, joins: 1 }
        - { of: { role: access, share: 10% }, leaves-after: 0 }
    seeds: 1
    duration: { epochs: 1 }
    sets: [ { name: base } ]
    expect:
      - { metric: epoch-end-error, min: -1, max: 1 }
      - { metric: lost-views, max: 0 }
      - { metric: dkg-success, min: 1 }
      - { metric: dkg-shares, min: 1 }
      - { metric: joiners-late, max: 0 }

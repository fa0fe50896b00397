# Mainnet, first half of October 2023: 15 consensus nodes of one operator were reset to the spork root and fell behind.
# The network entered epoch fallback mode (EFM) and stayed in it until the spork of 2023-11-08; finalization uptime was
# 99.781 % over 14 days (Core Protocol Working Group, agenda of 2023-10-16).
#
# Expected: the nodes sync from the root, have lost their keys for the current epoch, and fail any DKG during which they
# restart. More than 85 % of the participants then had to agree on the key (70 % since 2023-11-21): without 15 of about
# 120 nodes, 105 were left and 103 were needed. So this operator alone did not fail the DKG, but three more failures
# were enough. Whether the DKG failed, and why, is not published. The expectations follow from the protocol, not from
# the observed uptime.
#
# Scale: 31 consensus nodes, 4 of them the operator's, the same share as 15 of about 120 (202 in November 2022, 94 in
# June 2024): 27 are left and 27 are needed. The epoch has 1,400 views instead of 483,000, with all its phases, so there
# is little to sync; at 96 blocks per second, four months of blocks take more than a day. Processing times and flags are
# those of 2025. The source of the 85 % is
# github.com/onflow/service-account, transactions/set-dkg-threshold/2022/feb-10/arguments.json.
format: 2
scenarios:
  # Reset during DKG phase 1.
  - name: reset-in-key-generation
    question: Does resetting one operator's consensus nodes during the DKG trigger epoch fallback mode?
    profile: mainnet-2025
    nodes: october-2023-nodes.csv
    pipeline: { clusters: 2, workload: { rate: 0.5 } }
    epoch: { views: 1400, target-view-time: 800ms }
    protocol: &protocol
      staking-views: 100
      dkg-phase-views: 300
      dkg-agreement: 85%
      safety-threshold: 200
      extension-views: 600
      require-beacon-key: false
    faults:
      - { crash: { operator: wide }, during: 160s..200s, loses: everything }
    seeds: 1..3
    duration: { epochs: 1 }
    sets: [ { name: base } ]
    expect:
      - { metric: fallback-time, max: 0 }
      - { metric: dkg-success, min: 1 }
      - { metric: dkg-shares, min: 0.87, max: 0.88 }   # 27 of 31
      - { metric: longest-finality-gap, max: 20 }

  # Offline from before the epoch setup until the DKG is complete.
  - name: reset-for-long
    question: Is epoch fallback mode triggered if those nodes stay offline for the whole DKG?
    profile: mainnet-2025
    nodes: october-2023-nodes.csv
    pipeline: { clusters: 2, workload: { rate: 0.5 } }
    epoch: { views: 1400, target-view-time: 800ms }
    protocol: *protocol
    faults:
      - { crash: { operator: wide }, during: 40s..840s, loses: everything }
    seeds: 1..3
    duration: { epochs: 1 }
    sets: [ { name: base } ]
    expect:
      - { metric: fallback-time, max: 0 }
      - { metric: dkg-success, min: 1 }
      - { metric: longest-finality-gap, max: 20 }

  # Another operator's node restarts for an unrelated reason, also in phase 1.
  - &both
    name: reset-and-one-more
    question: Is epoch fallback mode triggered if another operator's node also restarts?
    profile: mainnet-2025
    nodes: october-2023-nodes.csv
    pipeline: { clusters: 2, workload: { rate: 0.5 } }
    epoch: { views: 1400, target-view-time: 800ms }
    protocol: *protocol
    faults:
      - { crash: { operator: wide }, during: 160s..200s, loses: everything }
      - { crash: { nodes: [consensus-001] }, during: 220s..230s }
    seeds: 1..3
    duration: { epochs: 1 }
    sets: [ { name: base } ]
    expect:
      - { metric: fallback-time, min: 60 }
      - { metric: dkg-success, max: 0 }
      - { metric: longest-finality-gap, max: 20 }

  # The control: that restart without the reset.
  - <<: *both
    name: restart-without-reset
    question: Does the other operator's restart alone trigger epoch fallback mode?
    faults:
      - { crash: { nodes: [consensus-001] }, during: 220s..230s }
    expect:
      - { metric: fallback-time, max: 0 }
      - { metric: dkg-success, min: 1 }
      - { metric: longest-finality-gap, max: 20 }

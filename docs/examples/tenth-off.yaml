# What does it cost when a tenth of the consensus nodes is off, and does a shorter timeout help? Quoted in
# docs/findings/offline-nodes.md.
format: 2
scenarios:
  - name: all-there
    question: How fast are blocks while every consensus node is there?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: &consensus-only { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50, wait-to-finality-p99, block-rate]
    sets: &timeouts
      - name: shipped
      - name: timeout-945ms
        hotstuff-min-timeout: 945ms
      - name: longest-view-810ms-too
        flags: --hotstuff-min-timeout=945ms --cruise-ctl-max-view-duration=810ms

  - name: tenth-off
    question: How fast are they while a tenth of the consensus nodes is off?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: *consensus-only
    epoch: { views: 10000, target-view-time: 800ms }
    faults:
      - { crash: { role: consensus, share: 10% }, during: 0s.. }
    seeds: 1..5
    duration: { time: 40m }              # shorter runs understate p99
    decides: [wait-to-finality-p50, wait-to-finality-p99, block-rate]
    sets: *timeouts

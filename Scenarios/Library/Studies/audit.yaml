# Confidence interval coverage and false verdict rates, including rare events and stalls. Six scenarios of four or seven
# nodes, fast enough for thousands of runs: flowsim audit Scenarios/Library/Studies/audit.yaml
# The back-off sets seldom or never differ from shipped. That is on purpose, as any verdict between them would be false.
format: 2
scenarios:
  - name: calm
    question: How reliable are verdicts without faults?
    profile: mainnet-2024
    network: { broadcast: direct }
    nodes: &nodes { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: &epoch { views: 2000, target-view-time: 800ms }
    seeds: &seeds 1..400
    duration: &duration { time: 120s }
    decides: &decides [wait-to-finality-p50, wait-to-finality-p99]
    sets: &sets
      - name: shipped
      - name: steep-back-off
        hotstuff-timeout-adjustment-factor: 3
      - name: late-back-off
        hotstuff-happy-path-max-round-failures: 8
      - name: small-gain
        constants: { KI: 0.06 }
      - name: same-gain                        # nearly identical, so no metric should differ
        constants: { KI: 0.6001 }

  - name: rare-crash
    question: How reliable are verdicts if a short crash fails a view in 20 % of the runs?
    profile: mainnet-2024
    network: { broadcast: direct }
    nodes: *nodes
    epoch: *epoch
    seeds: *seeds
    duration: *duration
    faults:
      - { crash: { role: consensus, count: 1 }, during: 60s..60100ms }
    decides: *decides
    sets: *sets

  - name: storm
    question: How reliable are verdicts under message loss and crashes?
    profile: mainnet-2024
    network: { broadcast: direct }
    nodes: *nodes
    epoch: *epoch
    seeds: *seeds
    duration: *duration
    faults:
      - { loss: 5%, during: 0s.. }
      - { crash: { role: consensus, count: 1 }, during: 20s..35s }
      - { crash: { role: consensus, count: 2 }, during: 40s..43s }
      - { crash: { role: consensus, count: 1 }, during: 60s..85s }
    decides: *decides
    sets: *sets

  - name: two-away
    question: How reliable are verdicts if two of seven nodes are offline for a minute?
    profile: mainnet-2024
    network: { broadcast: direct }
    nodes: *nodes
    epoch: *epoch
    seeds: *seeds
    duration: *duration
    faults:
      - { crash: { role: consensus, count: 2 }, during: 20s..80s }
    may-halt: true
    decides: *decides
    sets: *sets

  - name: rare-harm
    question: How reliable are verdicts if a set is slightly faster, but much slower in the 8 % of runs with an outage?
    profile: mainnet-2024
    network: { broadcast: direct }
    nodes: *nodes
    epoch: *epoch
    seeds: *seeds
    duration: { time: 60s }
    outages: { of: { role: consensus }, every: 1h, for: 10s }
    may-halt: true
    decides: *decides
    sets:
      - name: shipped
      - { name: short, epoch: { target-view-time: 700ms }, hotstuff-min-timeout: 5s }

  - name: standing-still
    question: How reliable are verdicts between equal sets if a third of the runs stall for a while?
    profile: mainnet-2024
    network: { broadcast: direct }
    nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: *epoch
    seeds: *seeds
    duration: { time: 90s }
    outages: { of: { role: consensus }, every: 4m, for: 20s }
    may-halt: true
    decides: *decides
    sets:                                    # they differ only in leader order
      - { name: order-a, epoch: { leaders: [consensus-001, consensus-002, consensus-003, consensus-004] } }
      - { name: order-b, epoch: { leaders: [consensus-002, consensus-001, consensus-004, consensus-003] } }

# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# Does time compression change divergence rates? The same two-hour rollout at factors 1, 5 and 20, with the study's
# short downtimes and with the defaults of an 'upgrade' section. See docs/evidence.md.
#   flowsim run Scenarios/Library/Studies/time-compression.yaml --no-oracles
# The share of chunks and the rates are chosen so that most outcomes are neither rare nor certain, where a bias shows.
# Views take three times as long as on mainnet. That cuts the cost, and makes the test harder: sealing, which is not
# compressed, takes three times as long too.
format: 2
scenarios:
  - name: short-1
    question: &question Does time compression change divergence rates?
    profile: mainnet-2025
    nodes: &nodes { consensus: 4, collection: 3, execution: 5, verification: 4, access: 1 }
    pipeline: &pipeline { workload: { rate: 0.01 }, switches: { ledger: service } }
    processing: &quick { load-state: 8s }   # the same at all factors
    epoch: &epoch { target-view-time: 2400ms }
    parameters: &parameters { hotstuff-min-timeout: 3s, cruise-ctl-max-view-duration: 2700ms }
    network: &network { broadcast: direct }
    seeds: &seeds 1..100
    upgrade-study:
      strategies: &strategies [hcu, rolling]
      verifiers: like-execution
      change: &change { chunks-affected: 0.05% }
      rollout: &rollout { over: 2h, staged: 1h }
      restarts: &restarts { every: 10h }
      restores: &restores { every: 4h, backup-age: 10m..30m }
      operators: &short { downtime: 10s, swap-delay: 20s }
      time-compression: 1
  - name: short-5
    question: *question
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: *quick
    epoch: *epoch
    parameters: *parameters
    network: *network
    seeds: *seeds
    upgrade-study:
      strategies: *strategies
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      operators: *short
      time-compression: 5
  - name: short-20
    question: *question
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: *quick
    epoch: *epoch
    parameters: *parameters
    network: *network
    seeds: *seeds
    upgrade-study:
      strategies: *strategies
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      operators: *short
      time-compression: 20
  - name: default-1
    question: *question
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: *quick
    epoch: *epoch
    parameters: *parameters
    network: *network
    seeds: *seeds
    upgrade-study:
      strategies: *strategies
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      operators: &default
        downtime: { lognormal: { median: 2m, sigma: 0.5 } }
        swap-delay: { lognormal: { median: 5m, sigma: 0.6 } }
      time-compression: 1
  - name: default-5
    question: *question
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: *quick
    epoch: *epoch
    parameters: *parameters
    network: *network
    seeds: *seeds
    upgrade-study:
      strategies: *strategies
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      operators: *default
      time-compression: 5
  - name: default-20
    question: *question
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: *quick
    epoch: *epoch
    parameters: *parameters
    network: *network
    seeds: *seeds
    upgrade-study:
      strategies: *strategies
      verifiers: like-execution
      change: *change
      rollout: *rollout
      restarts: *restarts
      restores: *restores
      operators: *default
      time-compression: 20

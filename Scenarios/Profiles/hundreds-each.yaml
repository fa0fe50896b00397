# A hypothetical network for scale tests: at least 100 nodes in every role, otherwise like mainnet-2025.
# Every value is tagged with its origin:
#   [code]       a default in flow-go v0.52.0
#   [source]     published, with its source
#   [assumption] not published; plausible, but vary it before drawing conclusions
# Fitted constants are listed under 'calibration'.
format: 2
profile: hundreds-each
description: At least 100 nodes in each of the five roles, 520 in all, 20 transactions per second.

nodes:                  # [assumption] round numbers
  consensus: 100
  collection: 100
  execution: 100
  verification: 100
  access: 120
  weight: 100           # [code] model/flow/identity.go

network:
  # [assumption] A hop takes the default 'gossip-hop' of 1 ms; no measurement on Flow was found.
  broadcast: gossip     # [code] GossipSub with the defaults of go-libp2p-pubsub v0.13.0
  rtt: aws              # [source] see Data/README.md; [assumption] that Flow's nodes see AWS's medians
  # [assumption] Most operators rent cloud machines in the US and in Europe. Node addresses are public, and can be
  # located, but these shares are not derived from them.
  placement:
    us-east-1: 22
    us-east-2: 10
    us-west-1: 4
    us-west-2: 16
    ca-central-1: 4
    eu-west-1: 12
    eu-central-1: 18
    eu-north-1: 4
    ap-northeast-1: 4
    ap-southeast-1: 4
    sa-east-1: 2
  # [assumption] Fits p95/p50 = 1.08 and p99/p50 = 1.16 of one published transatlantic path of 100 samples.
  jitter: { lognormal: { median: 0.019, sigma: 0.96 } }
  # [assumption] The same path had a maximum of 2.1 times its median.
  spike: { chance: 0.01, extra: 1.0 }
  uplink: 1Gbps         # [source] least bandwidth in Flow's node requirements (developers.flow.com)
  # [assumption] No message sizes are published. A certificate alone holds a signer bitmap and two signatures.
  sizes: { proposal: 20kB, vote: 200B, timeout: 1kB }

# [assumption] These processing times are not published. Those of consensus are from mainnet-2024. A collection is
# built and validated like a small proposal.
processing:
  cores: 2              # [source] Flow's recommendation for consensus nodes (developers.flow.com)
  build: { lognormal: { median: 10ms, sigma: 0.3 } }      # the leader extends its own state, as each receiver does
  validate: { lognormal: { median: 10ms, sigma: 0.3 } }
  verify-vote: 1ms
  verify-timeout: 1ms
  persist: 2ms
  build-collection: 10ms
  validate-collection: 5ms
  # [source] Execution nodes catch up at 6 to 30 blocks a second (flow-go issue 6507), so a block takes 33 to 167 ms.
  execute-block: 100ms
  execute-transaction: 12ms   # [source] median of 3.4 million transactions of mainnet (FLIP of 2026-06-11)
  verify-chunk: 100ms
  load-state: 10m       # [source] flow-go issue 8308: a restart loads the trie for about ten minutes

calibration:
  - constant: check-signature
    cost: 1.5ms
    fitted-on: protocol runtime before and after February 2024; see profile mainnet-2024
    predicts: see profile mainnet-2024
  - constant: serve-call
    cost: { lognormal: { median: 497ms, sigma: 0.3 } }
    fitted-on: submission latency from April to August 2025; see profile mainnet-2025
    predicts: nothing; no such network exists

pipeline:
  clusters: 10          # [assumption] ten nodes each
  workload:
    rate: 20            # [assumption] transactions per second
    arrivals: poisson   # [assumption]
    size: 1kB           # [assumption] a transfer
    gas: 1000           # [assumption]

epoch:
  views: 756000         # [source] working group, 2024-04-25: views per week on mainnet, which makes 0.8 s per view
  target-duration: 168h # [source] the same; epochs are a week long

# Defaults for a scenario's 'protocol' section. A scenario with short epochs must set shorter phases.
protocol:               # [source] as in mainnet-2025
  staking-views: 720000
  dkg-phase-views: 3000
  dkg-agreement: 70%

parameters:
  hotstuff-min-timeout: 1045ms                    # [code] cmd/consensus/main.go
  hotstuff-timeout-adjustment-factor: 1.2         # [code] cmd/consensus/main.go
  hotstuff-happy-path-max-round-failures: 6       # [code] cmd/consensus/main.go
  cruise-ctl-enabled: true                        # [code] cruisectl/config.go
  cruise-ctl-min-view-duration: 125ms             # [code] cruisectl/config.go
  cruise-ctl-max-view-duration: 910ms             # [code] cruisectl/config.go
  cruise-ctl-fallback-proposal-duration: 250ms    # [code] cruisectl/config.go
  constants:                                      # [code] cruisectl/config.go and pacemaker/timeout/config.go
    KP: 2.0
    KI: 0.6
    KD: 3.0
    N_ewma: 5
    N_itg: 50
    observe-own-block: at-publication             # since pull requests 6379 and 6392 (August 2024)
    max-timeout: 60s
    max-rebroadcast-interval: 5s

# Uncertain assumptions and their alternatives. `flowsim sensitivity` varies each of them.
assumed:
  - name: emergency-sealing
    because: it is off by default in flow-go, and which operators enable it is not published
    instead:
      - { name: "on", pipeline: { switches: { emergency-sealing: true } } }
      - { name: fifth, pipeline: { switches: { emergency-sealing: { role: consensus, share: 20% } } } }
  - name: build-collection
    because: it is not published, and grows with the load, as flow-go hashes recent transactions for each proposal;
      near 1 s, clusters would time out
    instead:
      # SHA3-256 of a transaction of 1,800 bytes took 9 µs on one AMD EPYC core. Encoding and disk reads add to that.
      - { name: grows-with-load, processing: { deduplicate-transaction: 9us } }
      - { name: 700ms, processing: { build-collection: 700ms } }

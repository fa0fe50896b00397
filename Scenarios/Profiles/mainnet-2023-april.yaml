# Flow mainnet in April and May 2023, before faster signatures and the smaller committee.
# Every value is tagged with its origin:
#   [code]       a default in flow-go v0.52.0, or at the date given
#   [source]     published, with its source
#   [assumption] not published; plausible, but vary it before drawing conclusions
# One constant is fitted; see 'calibration'.
format: 2
profile: mainnet-2023-april
description: 122 consensus nodes on a network between AWS regions, with the flags of mid 2023.

# The staking slots of onflow/service-account, transactions/update-contract, 2023-02-08, with the later changes in
# set-approved-id-list and remove-approved-nodes. [assumption] Every slot was filled.
nodes:
  consensus: 122        # [source] 117, plus 2 on 27 February (one of them approved again on 5 April) and 3 on 12 April
  collection: 108       # [source]
  execution: 7          # [source]
  verification: 84      # [source] 85, less 1 on 5 April
  access: 118           # [source] [assumption] that the slots added later stayed empty
  weight: 100           # [code] model/flow/identity.go; all consensus nodes have the same weight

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

# [assumption] These processing times are not published. Signature verification, small disk writes and certificate
# checks are known to take milliseconds; the rest of proposal validation is a guess.
processing:
  cores: 2              # [source] Flow's recommendation for consensus nodes (developers.flow.com)
  build: { lognormal: { median: 10ms, sigma: 0.3 } }      # the leader extends its own state, as each receiver does
  validate: { lognormal: { median: 10ms, sigma: 0.3 } }
  verify-vote: 1ms
  verify-timeout: 1ms
  persist: 2ms

calibration:
  constant: check-signature
  cost: 6.6ms
  fitted-on: mainnet-2024 (1.5 ms), times 4.4 for the signature library of 2023; no data of this network
  predicts: a shorter protocol runtime than the measured 827 ms; see 'mainnet' in 'flowsim validate'

epoch:
  views: 483000         # [source] cruisectl/README.md: views per week, which makes 1.25217 s per view
  target-duration: 168h # [source] the same; epochs are a week long

# Defaults for a scenario's 'protocol' section. A scenario with short epochs must set shorter phases.
protocol:
  staking-views: 460000 # [source] onflow/service-account, transactions/adjust-epoch-length, 2023-03-30
  dkg-phase-views: 2000 # [source] the same
  dkg-agreement: 85%  # [source] onflow/service-account, transactions/set-dkg-threshold, 2022-02-10

parameters:
  hotstuff-min-timeout: 2500ms                    # [source] cruisectl/README.md before 2024-05
  hotstuff-timeout-adjustment-factor: 1.2         # [code] cmd/consensus/main.go
  hotstuff-happy-path-max-round-failures: 6       # [code] cmd/consensus/main.go
  cruise-ctl-enabled: true                        # [assumption] plots of that time show an active controller
  cruise-ctl-min-view-duration: 600ms             # [code] cruisectl/config.go, 2023-05-31
  cruise-ctl-max-view-duration: 1600ms            # [code] cruisectl/config.go, 2023-05-31
  cruise-ctl-fallback-proposal-duration: 500ms    # [code] cruisectl/config.go, before 2023-06-02
  constants:                                      # [code] cruisectl/config.go and pacemaker/timeout/config.go
    KP: 2.0
    KI: 0.6
    KD: 3.0
    N_ewma: 5
    N_itg: 50
    observe-own-block: at-construction            # [source] before pull requests 6379 and 6392 (August 2024)
    max-timeout: 60s
    max-rebroadcast-interval: 5s

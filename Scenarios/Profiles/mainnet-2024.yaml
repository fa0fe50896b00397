# Flow mainnet since the Crescendo upgrade of 2024-09-04. Every value is tagged with its origin:
#   [code]       a default in flow-go v0.52.0
#   [source]     published, with its source
#   [assumption] not published; plausible, but vary it before drawing conclusions
# One constant is fitted; see 'calibration'.
#
# Earlier in 2024 mainnet had views of 1.25 s, 483,000 of them in an epoch, 'hotstuff-min-timeout: 2500ms',
# 'cruise-ctl-min-view-duration: 600ms' and 'cruise-ctl-max-view-duration: 1600ms'. Until 2024-02-07 signature
# verification took 4.4 times as long: 'check-signature: 6.6ms'.
format: 2
profile: mainnet-2024
description: 94 consensus nodes on a network between AWS regions, as mainnet has been since September 2024.

nodes:
  consensus: 94         # [source] onflow/flow agendas, 2024-06-21; [assumption] that September was the same
  collection: 109       # [source] onflow/flow nodelist.json, 2021; [assumption] that 2024 was the same
  execution: 7          # [source] nodelist.json, 2021-2022; [assumption] that 2024 was the same
  verification: 84      # [source] nodelist.json, 2022-11; [assumption] that 2024 was the same
  access: 115           # [source] access-node-setup example on developers.flow.com, 2025-04
  weight: 100           # [code] model/flow/identity.go; all consensus nodes have the same weight

# Applies only if a scenario says 'outages: ordinary'. The rate is fitted: in the median mainnet week from May 2023 to
# June 2025, 1.64 of 1,000 views failed (n=99; 90 % between 0.2 and 6.6), derived from the heights at which rewards were
# paid. An offline leader fails two views, which gives 2 x 1m / 20h. Check it with
# Scenarios/Evidence/Validation/ordinary-week.yaml in FlowSim's source code.
# [assumption] An outage lasts a minute. Runs of 1,000 to 3,000 views then vary about as much as
# those weeks; simulated weeks would vary less than real ones, in which some operators are offline for
# longer.
outages: { of: { role: consensus }, every: 20h, for: 1m }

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

# The next leader checks the two signatures of each vote, and needs 63 votes of 94 for a QC. The protocol runtime was
# measured at 218 ms after the release of February 2024 (working group, 2024-03-28). The 530 ms before it are derived:
# that release saved 60 %, or 300 ms (Flow Foundation, "Cruise-Control headroom for speedups"). It replaced the
# signature library and made other changes to the cryptography. [assumption] The library explains the whole gain: with
# the former one a check takes 4.4 times as long (3.55 and 0.81 ms on one thread of a current server processor).
# The checks overlap with waiting for votes, so they add only about 30 % of today's runtime.
calibration:
  constant: check-signature
  cost: 1.5ms
  fitted-on: protocol runtime at 94 nodes, measured 218 ms since February 2024 (working group, 2024-03-28) and a derived
    530 ms before. The model gives 217 ms (-0.3 %) and 548 ms (+3 %; n=10)
  # Repeat the fit with Scenarios/Evidence/Validation/fit-mainnet-2024.yaml in FlowSim's source code.
  predicts: protocol runtime 105 ms at 7 nodes and 356 ms at 202, with no published value to compare (n=10); see
    mainnet-2023-april for one   # Scenarios/Evidence/Validation/protocol-runtime.yaml

epoch:
  views: 756000         # [source] onflow/service-account, transactions/adjust-epoch-length, 2024-09-04: 0.8 s a view
  target-duration: 168h # [source] the same; epochs are a week long

# Defaults for a scenario's 'protocol' section. A scenario with short epochs must set shorter phases.
protocol:
  staking-views: 720000 # [source] onflow/service-account, transactions/adjust-epoch-length, 2024-09-04
  dkg-phase-views: 3000 # [source] the same
  dkg-agreement: 70%  # [source] onflow/service-account, transactions/set-dkg-threshold, 2023-11-21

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
  - name: placement
    because: the shares are not derived from real node locations. No operator has more than a third of the consensus
      nodes, and the Foundation's are in one region
    instead:
      - name: north-america
        network: { placement: { us-east-1: 40, us-east-2: 18, us-west-1: 7, us-west-2: 28, ca-central-1: 7 } }
      - name: fifth-in-asia
        network:
          placement:
            { us-east-1: 19, us-east-2: 9, us-west-1: 3, us-west-2: 14, ca-central-1: 3, eu-west-1: 11,
              eu-central-1: 16, eu-north-1: 3, ap-northeast-1: 10, ap-southeast-1: 10, sa-east-1: 2 }
      # As Sui's validators: 28 % in North America, 53 % in Europe.
      - name: half-in-europe
        network:
          placement:
            { us-east-1: 11, us-east-2: 5, us-west-1: 2, us-west-2: 8, ca-central-1: 2, eu-west-1: 19,
              eu-central-1: 28, eu-north-1: 6, ap-northeast-1: 8, ap-southeast-1: 8, sa-east-1: 3 }
      # As Solana's: 22 and 65 %.
      - name: two-thirds-in-europe
        network:
          placement:
            { us-east-1: 9, us-east-2: 4, us-west-1: 1, us-west-2: 6, ca-central-1: 2, eu-west-1: 23,
              eu-central-1: 34, eu-north-1: 8, ap-northeast-1: 5, ap-southeast-1: 6, sa-east-1: 2 }
      - name: third-in-one-region
        network:
          placement:
            { us-east-1: 34, us-east-2: 8, us-west-1: 3, us-west-2: 14, ca-central-1: 3, eu-west-1: 10,
              eu-central-1: 16, eu-north-1: 3, ap-northeast-1: 4, ap-southeast-1: 4, sa-east-1: 1 }
      - name: half-in-one-region
        network:
          placement:
            { us-east-1: 50, us-east-2: 6, us-west-1: 3, us-west-2: 10, ca-central-1: 3, eu-west-1: 8,
              eu-central-1: 11, eu-north-1: 3, ap-northeast-1: 3, ap-southeast-1: 2, sa-east-1: 1 }
  - name: jitter
    because: it is fitted on 100 samples of one path; paths within a continent have less jitter, congested ones more
    instead:
      # Pings between AWS regions have a p99 of 1.001 to 1.04 times their median.
      - name: hardly-any
        network: { jitter: { lognormal: { median: 0.0002, sigma: 0.96 } }, spike: { chance: 0, extra: 0 } }
      - { name: third, network: { jitter: { lognormal: { median: 0.006, sigma: 0.96 } } } }
      - { name: triple, network: { jitter: { lognormal: { median: 0.057, sigma: 0.96 } } } }
  - name: proposal-size
    because: message sizes are not published; a certificate alone takes 1 kB, and payloads grow with the load
    instead:
      - { name: 5kb, network: { sizes: { proposal: 5kB } } }
      - { name: 100kb, network: { sizes: { proposal: 100kB } } }
  - name: validate
    because: verifying a few signatures takes at least 3 ms; above 30 ms the 1,045 ms timeout would be too tight
    instead:
      - { name: 3ms, processing: { validate: { lognormal: { median: 3ms, sigma: 0.3 } } } }
      - { name: 30ms, processing: { validate: { lognormal: { median: 30ms, sigma: 0.3 } } } }
  - name: check-signature
    because: at 20 % more or less, the model misses one of the two fitted protocol runtimes by 13 to 20 %
    instead:
      - { name: 1.2ms, processing: { check-signature: 1.2ms } }
      - { name: 1.8ms, processing: { check-signature: 1.8ms } }
  - name: runtime
    because: the speed-up of February 2024 suggests signature checks, but the time could go to block validation instead
    instead:
      - name: half-validation
        processing: { check-signature: 0.75ms, validate: { lognormal: { median: 54ms, sigma: 0.3 } } }
      - name: validation
        processing: { check-signature: 0ms, validate: { lognormal: { median: 81ms, sigma: 0.3 } } }
  - name: persist
    because: a small synchronous write takes 0.5 ms on an SSD and 10 ms on a busy network disk
    instead:
      - { name: 0.5ms, processing: { persist: 0.5ms } }
      - { name: 10ms, processing: { persist: 10ms } }
  - name: broadcast
    because: flow-go relays through GossipSub; direct delivery shows how much the mesh matters
    instead:
      - { name: direct, network: { broadcast: direct } }
  - name: gossip-hop
    because: the cost per hop is not measured on Flow's network
    instead:
      - { name: 10ms, network: { gossip-hop: 10ms } }

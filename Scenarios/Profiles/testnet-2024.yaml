# Flow testnet in 2024: a few consensus nodes in one region. Every value is tagged with its origin:
#   [code]       a default in flow-go v0.52.0
#   [source]     published, with its source
#   [assumption] not published; plausible, but vary it before drawing conclusions
# One constant is fitted; see 'calibration'.
format: 2
profile: testnet-2024
description: 7 consensus nodes in one AWS region, with the flags of mid 2024.

nodes:
  consensus: 7          # [source] cruisectl/README.md: the devnet of August 2024
  collection: 0         # [assumption] the other roles do not affect consensus
  execution: 0
  verification: 0
  access: 0
  weight: 100           # [code] model/flow/identity.go; all consensus nodes have the same weight

network:
  # [assumption] A hop takes the default 'gossip-hop' of 1 ms; no measurement on Flow was found.
  broadcast: gossip     # [code] GossipSub with the defaults of go-libp2p-pubsub v0.13.0
  rtt: aws              # [source] see Data/README.md; [assumption] that Flow's nodes see AWS's medians
  placement:            # [assumption] one operator, one region
    us-east-2: 1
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

# The next leader's time to verify a signature. For the fit see mainnet-2024.
calibration:
  constant: check-signature
  cost: 1.5ms
  fitted-on: mainnet-2024; no data of this network
  predicts: protocol runtime 47 ms (n=10); none is published   # Scenarios/Evidence/Validation/protocol-runtime.yaml

epoch:
  # [source] The heights at which testnet's sporks of August 2024 to February 2026 began (onflow/flow sporks.json) give
  # 0.499 to 0.503 s a view.
  views: 1209600        # [assumption] an epoch is a week long, as on mainnet
  target-duration: 168h # [assumption] the same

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

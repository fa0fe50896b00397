# Flow testnet in 2026, with transactions and contract-driven epochs. Every value is tagged with its origin:
#   [code]       a default in flow-go v0.52.0
#   [source]     published, with its source
#   [assumption] not published; plausible, but vary it before drawing conclusions
# Fitted constants are listed under 'calibration'.
format: 2
profile: testnet-2026
description: 7 consensus, 14 collection, 3 execution, 5 verification and 2 access nodes, and epochs of half a day.

nodes:                  # [source] published data of an epoch recovery, November 2026
  consensus: 7
  collection: 14
  execution: 3
  verification: 5
  access: 2
  weight: 100           # [code] model/flow/identity.go; all nodes of a role have the same weight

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

# [assumption] These processing times are not published; they are from mainnet-2025. A collection is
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

# Both values are mainnet's, not fitted on testnet data. For the fits see mainnet-2024 and mainnet-2025.
calibration:
  - constant: check-signature
    cost: 1.5ms
    fitted-on: mainnet-2024; no data of this network
    predicts: no published value
  - constant: serve-call
    cost: { lognormal: { median: 497ms, sigma: 0.3 } }
    fitted-on: mainnet-2025; no data of this network
    predicts: no published value

pipeline:
  clusters: 2           # [source] published data of an epoch recovery, November 2026
  workload:
    rate: 1             # [assumption] less than mainnet's 2 to 6 transactions per second
    arrivals: poisson   # [assumption]
    size: 1800B         # [assumption] as on mainnet
    gas: 1000           # [assumption]

epoch:
  views: 86400          # [source] published data of epoch recoveries, 2025 and 2026: 12 h at 2 views a second
  target-duration: 12h  # [source] the same

# Defaults for a scenario's 'protocol' section. A scenario with short epochs must set shorter phases.
protocol:
  staking-views: 78000        # [source] published data of an epoch recovery, January 2026
  dkg-phase-views: 2000       # [source] the same
  dkg-agreement: 70%          # [assumption] as on mainnet; testnet's value is not published
  safety-threshold: 1000      # [source] the same
  extension-views: 100000     # [source] the same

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

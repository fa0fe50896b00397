# Flow mainnet in mid 2026: gossip, one collection cluster and a ledger service. Every value is tagged with its origin:
#   [code]       a default in flow-go v0.52.0
#   [source]     published, with its source
#   [carried]    published for an earlier date, and assumed not to have changed
#   [assumption] not published; plausible, but vary it before drawing conclusions
# Fitted constants are listed under 'calibration'.
format: 2
profile: mainnet-2026
description: 94 consensus, 25 collection, 7 execution, 19 verification and 115 access nodes.

# No full count by role was found for 2026; for the real one, give a protocol snapshot as 'nodes'. Mainnet removed
# collection and verification nodes in March 2026 (onflow/flow agendas, 2026-03-27), and its list of approved nodes
# shrank from 384 to 235 (onflow/service-account, transactions/set-approved-id-list, 2025-11-25 and 2026-06-30).
nodes:
  consensus: 94         # [carried] onflow/flow agendas, 2024-06-21
  collection: 25        # [assumption] the 149 removed nodes came from 109 collection and 84 verification nodes,
  verification: 19      #              in proportion
  execution: 7          # [assumption] as in onflow/flow nodelist.json, 2021-2022. In February 2026 there were five
                        #              (flow-go pull request 8470)
  access: 115           # [carried] access-node-setup example on developers.flow.com, 2025-04
  weight: 100           # [code] model/flow/identity.go; all nodes of a role have the same weight
assumed-counts: [collection, execution, verification]

# Applies only if a scenario says 'outages: ordinary'. [carried] Fitted on 2023 to 2025; see mainnet-2024.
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
  load-state: 10m       # [source] flow-go issue 8308; with a ledger service, applies only after a rollback

# [carried] Both constants were fitted on earlier years.
calibration:
  - constant: check-signature
    cost: 1.5ms
    fitted-on: protocol runtime before and after February 2024; see profile mainnet-2024
    predicts: see 'mainnet' and 'intervals' in 'flowsim validate'
  # From the client's request until the transaction is sent to a collection node, including the client's network
  # latency. It shifts all transaction latencies equally.
  - constant: serve-call
    cost: { lognormal: { median: 497ms, sigma: 0.3 } }
    fitted-on: submission latency from April to August 2025; see profile mainnet-2025
    predicts: no published value for 2026

pipeline:
  clusters: 1           # [source] onflow/service-account, transactions/update-cluster-count, 2026-03-31
  # [source] On 2026-12-08, all ten of the Flow Foundation's consensus nodes required no approvals, on purpose (the plan
  # for an HCU in flow-go's unmerged pull request 8724). [assumption] The other 84 have flow-go's default.
  without-approvals: 11%
  switches:
    # [source] Upgrades have paused execution for 8 s since 2026-02-24 (onflow/flow agendas, 2026-09-11). That also
    # takes an automatic restart, which a scenario states as 'upgrade: { operators: { swap-delay: 0s } }'.
    ledger: service
    access-fetch-interval: 0s   # [code] access nodes request collections at once since flow-go's pull request 7926
  workload:
    rate: 1.6           # [source] successful user transactions in April and May 2026 (FLIP of 2026-06-11)
    arrivals: poisson   # [assumption]
    size: 1800B         # [carried] average of 2022 (flips, dynamic inclusion fee)
    gas: 1000           # [assumption]

epoch:
  views: 756000         # [source] onflow/service-account, transactions/update-cluster-count, 2026-03-31
  target-duration: 168h # [carried] the same repository, transactions/adjust-epoch-length, 2024-09-04: 0.8 s a view

# Defaults for a scenario's 'protocol' section. A scenario with short epochs must set shorter phases.
protocol:
  staking-views: 720000 # [source] onflow/service-account, transactions/update-cluster-count, 2026-03-31
  dkg-phase-views: 3000 # [source] the same
  dkg-agreement: 70%    # [carried] onflow/service-account, transactions/set-dkg-threshold, 2023-11-21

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
  - name: broadcast
    because: flow-go relays through GossipSub; direct delivery shows how much the mesh matters
    instead:
      - { name: direct, network: { broadcast: direct } }
  - name: gossip-hop
    because: the cost per hop is not measured on Flow's network
    instead:
      - { name: 10ms, network: { gossip-hop: 10ms } }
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
  - name: execute-block
    because: execution nodes caught up at 6 blocks/s with a cache bug, and at about 30 without (flow-go issue 6507)
    instead:
      - { name: 33ms, processing: { execute-block: 33ms } }
      - { name: 167ms, processing: { execute-block: 167ms } }
  - name: persist
    because: a small synchronous write takes 0.5 ms on an SSD and 10 ms on a busy network disk
    instead:
      - { name: 0.5ms, processing: { persist: 0.5ms } }
      - { name: 10ms, processing: { persist: 10ms } }
  - name: verify-chunk
    because: it is not published, and a verifier executes the chunk again; 1 s is about 80 typical transactions
    instead:
      # Excludes the wait for the next chunk data request, which FlowSim simulates. That wait alone can explain the
      # 0.8 to 1 s per request in flow-go issue 8130.
      - { name: 1s, processing: { verify-chunk: 1s } }
  - name: load
    because: the rate omits failed transactions; the six months to June 2026 averaged 6.4 per second, with a load test
    instead:
      - { name: 6-per-second, pipeline: { workload: { rate: 6 } } }
  - name: emergency-sealing
    because: it is off by default in flow-go, but Flow's engineers monitor it and plan for it (flow-go issues 7862 and
      7934), without saying which nodes enable it
    instead:
      - { name: "on", pipeline: { switches: { emergency-sealing: true } } }
      - { name: fifth, pipeline: { switches: { emergency-sealing: { role: consensus, share: 20% } } } }
  - name: role-placement
    because: in 2022 one operator ran 96 of 108 collection, 50 of 84 verification and 4 of 7 execution nodes, which
      may share a region
    instead:
      - name: by-operator
        network:
          role-placement:
            { collection: { us-east-2: 89% }, verification: { us-east-2: 60% }, execution: { us-east-2: 57% } }
  - name: build-collection
    because: it is not published, and grows with the load, as flow-go hashes recent transactions for each proposal;
      near 1 s, clusters would time out
    instead:
      # SHA3-256 of a transaction of 1,800 bytes took 9 µs on one AMD EPYC core. Encoding and disk reads add to that.
      - { name: grows-with-load, processing: { deduplicate-transaction: 9us } }
      - { name: 700ms, processing: { build-collection: 700ms } }
  - name: approvals
    because: its only source is one unmerged plan, which says nothing about other operators, and flow-go's default is 1
    instead:
      - { name: all-require, pipeline: { without-approvals: 0% } }

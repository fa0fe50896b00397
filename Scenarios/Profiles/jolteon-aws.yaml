# The testbed of Jolteon, which is two-chain HotStuff with the protocol rules of flow-go's consensus.
#   [testbed]    asonnino/hotstuff at dc01ac8626, benchmark/data/2-chain (README and results); its code is v0.3.0
#   [assumption] not published; no effect on the mean at this scale unless noted
# Its "consensus latency" is the time from a batch's first block to the first commit of it at any node, mean over batches
# (benchmark/benchmark/logs.py keeps the earliest timestamps). Without faults that is FlowSim's first-finality, as nothing
# here takes time between creation and publication. With faults blocks are weighted by their batches: see 'jolteon' in
# VALIDATION.md. Offline nodes never start and are the last in its list, as in
# 'faults: [ { crash: { nodes: [consensus-010] }, during: 0s.. } ]'.
format: 2
profile: jolteon-aws
description: Two-chain HotStuff on five AWS regions, publishing as soon as a proposal is ready.

nodes:
  consensus: 50         # [testbed] 10, 20 and 50 without faults
  weight: 1             # [testbed] all equal

network:
  broadcast: direct     # [testbed] a sender sends every copy itself
  rtt: aws              # see Data/README.md; medians of 2025, the testbed ran in 2021
  placement:            # [testbed] five regions; [assumption] spread evenly
    us-east-1: 1
    eu-north-1: 1
    ap-southeast-2: 1
    us-west-1: 1
    ap-northeast-1: 1
  jitter: 0             # medians only, as in the network-only prediction
  spike: { chance: 0, extra: 0 }
  uplink: 10Gbps        # [testbed] m5d.8xlarge: 10 Gbit/s
  # [assumption] Blocks carry digests of batches, which travel before, and a certificate of up to 34 EdDSA signatures.
  sizes: { proposal: 4kB, vote: 200B, timeout: 4kB }

processing:
  build: 0ms
  verify-vote: 0ms
  verify-timeout: 0ms
  persist: 0ms

# A replica's time from receiving a proposal to voting. It is on every view's critical path and absorbs all latency
# that the network does not explain: verifying a certificate of 2n/3 individual signatures, waiting for missing batches,
# storing the block and batches, and scheduling. All other processing times are zero.
calibration:
  constant: validate
  cost: 100ms
  fitted-on: consensus latency 515 ± 4 ms (five runs) at n = 50; the model gives 515.1 ± 1.9 ms (n=40)
  # Repeat the fit with Scenarios/Evidence/Validation/fit-jolteon.yaml in FlowSim's source code.
  predicts: 513 ms at n = 10 and 514 ms at n = 20, and half the measured latency with offline nodes. The measured 845 ±
    191 and 609 ± 25 ms include batch transfer, which is not modelled; see 'flowsim validate'

epoch:
  views: 756000         # unused: the controller is disabled
  target-duration: 168h
  leaders: round-robin  # [testbed] consensus/src/leader.rs: in the order of their keys

parameters:
  hotstuff-min-timeout: 5000ms                    # [testbed] timeout_delay
  hotstuff-timeout-adjustment-factor: 1.2
  hotstuff-happy-path-max-round-failures: 6
  cruise-ctl-enabled: false                       # [testbed] no controller: publish when ready
  cruise-ctl-min-view-duration: 125ms
  cruise-ctl-max-view-duration: 910ms
  cruise-ctl-fallback-proposal-duration: 0ms
  constants:
    max-timeout: 5s                               # [testbed] its timeouts never grow
    max-rebroadcast-interval: 5s

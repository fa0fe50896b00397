# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# The same short study on mainnet and on a network that keeps only its execution and verification nodes. Draws are keyed
# by node name, so these nodes have the same restarts, restores and joins in both. docs/evidence.md has the result.
#   flowsim run Scenarios/Library/Studies/reduced-network.yaml
format: 2
scenarios:
  - name: reduced
    question: How often do nodes diverge in a network of 38 nodes?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, access: 2 }
    pipeline: &light
      workload: { rate: 0.5 }                      # makes 260 nodes affordable
      switches: { required-construction-seal-approvals: 1 }   # the study counts diverged verifiers and their halts
    processing: &quick { load-state: 8s }          # with restores this frequent, 10 min would leave few nodes to seal
    seeds: 1..30
    upgrade-study: &study
      strategies: [hcu, rolling]
      verifiers: like-execution
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10%, on-old-image: 50% }

  - name: full
    question: How often do nodes diverge among all 260 nodes?
    profile: mainnet-2026
    pipeline: *light
    processing: *quick
    seeds: 1..30
    upgrade-study: *study

# Mainnet's two execution forks during a height-coordinated upgrade, with study keys alone. Both followed new software
# that ran early. Before 2026-02-26, one receipt sufficed for a conflicting seal ('fork-rule: pre-fix').
#  - june-2024: a breaking patch release reached execution nodes by mistake (Core Protocol Working Group, 2024-06-27).
#    The number of nodes is an assumption.
#  - february-2026: one of five execution nodes ran the new version, and one verification node an older one. Consensus
#    nodes exited on conflicting seals (status.flow.com/incidents/d2rdc04vx65w).
#
# Expected: the early nodes diverge, and in some runs consensus nodes exit before the upgrade height. Operators
# repair the network by the runbook, and finish the upgrade. The share of changed chunks, the head start and all
# response times are assumptions; none is fitted to the 240 minutes that the halt of February 2026 lasted. At this
# share, an early node can cause a fork alone. In mainnet-february-2026.yaml, the halt needs the outdated verifier.
#
# Scale: 5 consensus nodes, one collection node, 12 verification nodes.
format: 2
scenarios:
  - name: june-2024
    question: What happens if two execution nodes get a breaking patch release early?
    profile: mainnet-2026
    nodes: &nodes { consensus: 5, collection: 1, execution: 5, verification: 12, access: 1 }
    pipeline: &pipeline { switches: { fork-rule: pre-fix }, workload: { rate: 0.5 } }
    seeds: 1..10
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 2%, release: patch }
      verifier-restarts: { before: 5m, after: 5m }
      early: { execution: 2 }
      recovery: runbook
  - name: february-2026
    question: What happens if one execution node is early and one verification node is outdated?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *pipeline
    seeds: 1..10
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 2% }
      verifier-restarts: { before: 5m, after: 5m }
      early: { execution: 1 }
      outdated: { verification: 1 }
      recovery: runbook

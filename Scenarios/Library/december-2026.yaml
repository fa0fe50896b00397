# Mainnet's height-coordinated upgrade of 2026-12-10, as the Flow Foundation planned it. The only source is one unmerged
# document (flow-go pull request 8724, at ec202286), and no outcome is published. See docs/findings/december-2026.md.
#
# Expected: execution pauses for the 8 min in which its nodes load their state, and sealing recovers within 5 min more.
# That pause is as long as a transaction lives, so some transactions expire.
#
# Scale: the Foundation has 1 of 9 consensus nodes (10 in the plan), 4 of 6 verifiers (13), and its real 7 collection
# nodes, 3 access nodes and 1 execution node. The run begins when operators choose the height, 3,000 blocks ahead.
#
# Assumptions: all nodes and steps of other operators, the share of changed chunks, and the 10 s of a restart. The plan
# allows 15 to 25 min to sign the boundary's transaction, and this takes 20.
format: 2
scenarios:
  - name: december-2026
    question: What happens if the HCU of December 2026 goes as planned?
    profile: mainnet-2026
    nodes: december-2026-nodes.csv
    processing: { load-state: 8m }
    pipeline:
      switches: { ledger: in-process }
      node-switches:
        - { of: { role: consensus, operator: foundation }, switches: { required-construction-seal-approvals: 0 } }
    protocol:
      governance: [ { at: 20m, version-boundary: { height: 3000, version: 0.52.0-rc.1 } } ]
    upgrade:
      strategy: { name: hcu }
      affected-chunks: by-height
      images:
        - { name: old, version: 0.51.2 }
        - { name: new, version: 0.52.0-rc.1, behaviours: [ { name: fix, sensitivity: 0.01% } ] }
      operators: { downtime: 10s, swap-delay: 0s }
      releases: [ { image: new, at: 0s } ]
      rollouts:
        # The image is staged. Execution nodes start it when they exit at the height, and consensus nodes never do.
        - { image: new, of: { operator: foundation }, from: 10s, restart: false }
        - { image: new, of: { role: execution, except: [execution-001] }, from: 10s, restart: false }
        # A minute after the height, verifiers restart together, and then access nodes one at a time.
        - name: verifiers
          image: new
          of: { operator: foundation, role: verification }
          from: 1m
          not-before-height: 3075
        - image: new
          of: { operator: foundation, role: access }
          after: verifiers
          one-by-one: {}
          wait-for: caught-up
        # Once sealing has recovered, collection nodes restart 30 s apart.
        - image: new
          of: { operator: foundation, role: collection }
          from: 1m
          not-before-height: 3900
          one-by-one: { pause: 30s }
        # The other operators' verifiers and access node follow 15 min after the height.
        - image: new
          of: { nodes: [verification-005, verification-006, access-004] }
          from: 1m
          not-before-height: 4125
    seeds: 1..3
    sets: [ { name: base } ]
    expect:
      - { metric: execution-paused, min: 480, max: 510 }
      - { metric: sealing-normal-after, max: 780 }
      - { metric: halt-or-incorrect-seal, max: 0 }

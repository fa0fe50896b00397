# At which size does each mishap harm the plan for the HCU of December 2026? See docs/findings/december-2026.md.
# Every set changes the plan of ../december-2026.yaml, which DecemberPlanTests compares with its copy here.
# The height is reached after 40 min.
format: 2
x-plan: &plan
  profile: mainnet-2026
  nodes: ../december-2026-nodes.csv
  processing: { load-state: 8m }
  pipeline:
    switches: { ledger: in-process }
    node-switches:
      - &none
        { of: { role: consensus, operator: foundation }, switches: { required-construction-seal-approvals: 0 } }
  protocol:
    governance: [ &boundary { at: 20m, version-boundary: { height: 3000, version: 0.52.0-rc.1 } } ]
  upgrade:
    strategy: { name: hcu }
    affected-chunks: by-height
    images:
      - &old { name: old, version: 0.51.2 }
      - &new { name: new, version: 0.52.0-rc.1, behaviours: [ { name: fix, sensitivity: 0.01% } ] }
    operators: { downtime: 10s, swap-delay: 0s }
    releases: [ { image: new, at: 0s } ]
    rollouts:
      - { image: new, of: { operator: foundation }, from: 10s, restart: false }
      - { image: new, of: { role: execution, except: [execution-001] }, from: 10s, restart: false }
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
      - image: new
        of: { operator: foundation, role: collection }
        from: 1m
        not-before-height: 3900
        one-by-one: { pause: 30s }
      - image: new
        of: { nodes: [verification-005, verification-006, access-004] }
        from: 1m
        not-before-height: 4125
  seeds: 1..3
  may-halt: true

scenarios:
  # Operators who withdraw the release do not install it again when their node exits, so it is not under 'releases'.
  - <<: *plan
    name: rollback
    question: Does sealing resume if execution nodes return to the old version 3 min after the height?
    duration: 65m
    sets:
      - name: two-return
        upgrade:
          releases: []
          mistakes: [ &return { act: swap, image: old, of: { role: execution, count: 2 }, at: 43m } ]
      - name: three-return
        upgrade: { releases: [], mistakes: [ { <<: *return, of: { role: execution, count: 3 } } ] }
      - name: all-relabelled
        upgrade:
          images: [ *old, *new, { name: old-code, version: 0.52.0-rc.2 } ]
          releases: []
          mistakes: [ { <<: *return, image: old-code, of: { role: execution } } ]

  - <<: *plan
    name: no-start
    question: On how many execution nodes may the new image fail to start?
    seeds: 1..2
    sets:
      - { name: on-two, upgrade.images.new.fails-to-start: { role: execution, count: 2 } }
      - { name: on-three, upgrade.images.new.fails-to-start: { role: execution, count: 3 } }

  - <<: *plan
    name: cancel
    question: Until when can governance delete the boundary, so that nodes can keep the old version?
    duration: 55m
    sets:
      - name: after-26m
        protocol: { governance: [ *boundary, { at: 26m, delete-boundary: 3000 } ] }
        upgrade: &unstaged
          releases: []
          rollouts:
            - { image: new, of: { operator: foundation }, from: 10s, restart: false }
            - { image: new, of: { role: execution, except: [execution-001] }, from: 10s, restart: false }
            - { image: old, from: 28m, restart: false }
      - name: after-27m
        protocol: { governance: [ *boundary, { at: 27m, delete-boundary: 3000 } ] }
        upgrade: *unstaged

  - <<: *plan
    name: staged
    question: What if execution nodes restart a minute after the image is staged?
    seeds: 1..8
    duration: 55m
    divergence-window: 0s..55m
    decides: [halt-or-incorrect-seal]
    sets: [ { name: early, upgrade: { mistakes: [ { act: crash, of: { role: execution, count: 1 }, at: 70s } ] } } ]
    sweep:
      upgrade.images.new.behaviours.sensitivity: [0.01%, 0.5%]
      upgrade.mistakes.of.count: [1, 2, 3, 4]

  - <<: *plan
    name: expiry
    question: From which length of the pause do transactions expire?
    decides: [tx-expired]
    sets:
      - { name: loads-7m, processing: { load-state: 7m } }
      - { name: loads-450s, processing: { load-state: 450s } }
      - { name: loads-9m, processing: { load-state: 9m } }
      - { name: finalized-reference, pipeline: { switches: { reference-block: finalized } } }

  - <<: *plan
    name: others
    question: How do the other operators' execution nodes change the pause?
    seeds: 1..2
    decides: [execution-paused]
    sets:
      - name: two-late
        upgrade: { late: &late { of: { nodes: [execution-002, execution-003] }, by: 10m, after-height: 3000 } }
      - name: three-late
        upgrade: { late: { <<: *late, of: { nodes: [execution-002, execution-003, execution-004] } } }
      - name: one-service
        pipeline: { node-switches: [ *none, { of: { nodes: [execution-002] }, switches: { ledger: service } } ] }
      - name: two-services
        pipeline:
          node-switches: [ *none, { of: { nodes: [execution-002, execution-003] }, switches: { ledger: service } } ]

# All features together: 401 nodes in five roles, three shortened epochs with nodes joining and leaving in every role,
# two version boundaries at which operators swap the execution nodes, a staged rollout of verification nodes, and cruise
# control flags to compare.
#
# Expected: no finalization downtime at the switchovers. Execution and sealing pause at each boundary until two
# execution nodes are back (5 min for operators, 8 s to connect to the ledger service), and joining nodes know what
# governance set. The images execute identically, so nothing diverges. The health gate stops the verification rollout
# after its first wave, because the first upgrade makes sealing lag by over 100 blocks.
#
# In a shortened epoch, the backlog after a pause can delay the next epoch setup enough to fail the DKG. So the
# boundaries come just after the epoch commit, DKG phases have 450 views, and executing a block takes 300 ms (33 to 167
# ms on mainnet). The results do not carry over to a week-long epoch.
#
# Scale: mainnet's roles, but 40 consensus nodes; epochs of 2,000 views; one seed.
# Digest (checked in CI): 52e06f4d206026f60cc5a69fc82fa70b
format: 2
scenarios:
  - name: everything
    question: What is the impact of two height-coordinated upgrades on a network whose members change every epoch?
    profile: mainnet-2025
    network: { broadcast: direct }   # mainnet-turnover has gossip
    nodes: { consensus: 44, collection: 109, execution: 8, verification: 120, access: 120 }
    pipeline:
      clusters: 12
      workload: { rate: 4 }
      switches: { ledger: service }
    processing: { execute-block: 300ms }
    epoch: { views: 2000, target-view-time: 800ms }
    protocol:
      staking-views: 300
      dkg-phase-views: 450
      safety-threshold: 150
      extension-views: 600
      members:
        - { of: { role: consensus, count: 4 }, joins: 1 }
        - { of: { role: consensus, count: 2 }, leaves-after: 0 }
        - { of: { role: collection, share: 10% }, joins: 1 }
        - { of: { role: collection, share: 10% }, leaves-after: 1 }
        - { of: { role: execution, count: 1 }, joins: 2 }
        - { of: { role: execution, count: 1 }, leaves-after: 1 }
        - { of: { role: verification, share: 10% }, joins: 1 }
        - { of: { role: verification, share: 10% }, leaves-after: 0 }
        - { of: { role: access, share: 10% }, joins: 2 }
        - { of: { role: access, share: 10% }, leaves-after: 1 }
      governance:
        - { at: 20s, freeze-period: 100 }
        - { at: 120s, version-boundary: { height: 1720, version: 0.42.0 } }
        - { at: 1500s, version-boundary: { height: 3720, version: 0.43.0 } }
    upgrade:
      strategy: { name: hcu, knowledge: snapshot }
      images:
        - { name: first, version: 0.41.0 }
        - { name: second, version: 0.42.0 }
        - { name: third, version: 0.43.0 }
      releases: [ { image: second, at: 100s }, { image: third, at: 1700s } ]
      rollouts:
        - image: second
          of: { role: verification }
          from: 1200s
          window: 5m
          waves: [ { canaries: 2, soak: 2m }, { share: 50%, soak: 2m }, { rest: true } ]
          gate: true
          wait-for: started   # here and below: keeps the rollouts at their planned times in the short epochs
        - { image: third, of: { role: access }, from: 2700s, window: 10m, max-offline: 20%, wait-for: started }
    seeds: 1
    duration: { epochs: 3 }
    sets:
      - name: shipped
        cruise-ctl-max-view-duration: 910ms
        hotstuff-min-timeout: 1045ms
    expect:
      - { metric: epoch-switchovers, min: 3, max: 3 }
      - { metric: fallback-time, max: 0 }
      - { metric: lost-views, max: 5 }

# Does the halt risk from critical chunks agree with direct runs? Eight settings, on separate seeds.
# Verifiers cause these halts, so all consensus nodes require approvals.
format: 2
scenarios:
  - &direct
    name: direct
    question: How often does sealing halt in direct runs?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 3, access: 1 }
    pipeline: { workload: { rate: 1.6 }, switches: { required-construction-seal-approvals: 1 } }
    seeds: 101..200
    decides: [halted]
    upgrade-study: &study
      strategies: [hcu]
      rollout: { waves: 1, over: 1m }
      verifiers: by-operator
      verifier-restarts: { before: 0s, after: 10s }
      operators: { swap-delay: 0s }
    sets:
      - { name: at-height, upgrade-study: { change: { chunks-affected: 10% } } }
      - name: together
        upgrade-study: { change: { chunks-affected: 3% }, verifier-restarts: { before: 10s, after: 0s } }
      - name: spread
        upgrade-study: { change: { chunks-affected: 3% }, verifier-restarts: { before: 1m, after: 1m } }
      - name: within-1m
        upgrade-study: { change: { chunks-affected: 1% }, verifier-restarts: { before: 0s, after: 1m } }
      - name: long-pause
        upgrade-study: { change: { chunks-affected: 10% }, operators: { swap-delay: 40s } }
      - name: busy
        pipeline: { workload: { rate: 6.4 } }
        upgrade-study: { change: { chunks-affected: 5% } }
      - name: restarts
        upgrade-study: { change: { chunks-affected: 10%, difference: events }, restarts: { every: 10m } }
      - name: early-verifiers
        upgrade-study: { change: { chunks-affected: 5% }, early: { verification: 8, before: 30s } }
  - <<: *direct
    name: estimated
    question: What halt risk do critical chunks give?
    seeds: 1..20
    upgrade-study: { <<: *study, halt-risk: by-critical-chunks }

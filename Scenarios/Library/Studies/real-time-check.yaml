# Does a six-hour upgrade with flow-go's verifiers give the same rates if only the restarts are in real time?
# Verifiers cause its halts, so all consensus nodes require approvals.
format: 2
x-base: &base
  question: How often do execution nodes diverge, and how often does sealing halt?
  profile: mainnet-2026
  nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
  pipeline: { workload: { rate: 0.1 }, switches: { required-construction-seal-approvals: 1 } }
  processing: { load-state: 8s }    # the same at both factors
  epoch: { target-view-time: 4s }   # makes the uncompressed runs affordable
  parameters: { hotstuff-min-timeout: 6s, cruise-ctl-max-view-duration: 5s }
x-study: &study
  strategies: [hcu]
  change: { chunks-affected: 1% }
  rollout: { waves: 1, over: 6h }
  restores: { every: 12h, backup-age: 2h }
  verifier-restarts: { before: 5m, after: 5m }
scenarios:
  - { <<: *base, name: around-height, seeds: 1..100, upgrade-study: *study }
  - { <<: *base, name: throughout, seeds: 1..50, upgrade-study: { <<: *study, time-compression: 1 } }

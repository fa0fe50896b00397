# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# A check of time compression against a closed form. Under hcu, execution nodes run the release's bug for the 1.5 hours
# from activation to the end of the window: 6,750 system chunks and about 540 collections. The share of runs in which
# they diverge is therefore 1 - (1 - 0.0001)^7290 = 52% at every factor.
format: 2
x-base: &base
  question: How often does a rare bug make execution nodes diverge?
  profile: mainnet-2026
  nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
  pipeline: { workload: { rate: 0.1 } }
  seeds: 1..60
x-study: &study
  strategies: [hcu]
  verifiers: like-execution
  change: { chunks-affected: 0%, bug: { chunks-affected: 0.01% } }
  rollout: { waves: 1, over: 3h }
scenarios:
  - { <<: *base, name: factor-18, upgrade-study: { <<: *study, time-compression: 18 } }
  - { <<: *base, name: factor-6, upgrade-study: { <<: *study, time-compression: 6 } }
  - { <<: *base, name: factor-1, upgrade-study: { <<: *study, time-compression: 1 } }

# Stratified sampling of an upgrade's rare halts; see docs/rare-causes.md. It takes about 3.5 CPU-minutes.
#
# Result: the study has four strata. The worst, with 5 or 6 execution nodes predicted lost, covers 0.079% of upgrades.
# Of its 70 runs, 17 halted: 1.9 halts per 10,000 upgrades (95% CI 1.0 to 3.3). No other run halted, which bounds the
# total risk at 5.7%. With 'allocation: by-weight' and 250 seeds (270 runs), the bound is 1.5%, and 4 of the worst
# stratum's 13 runs halt. Without strata, 270 halt-free runs would give 1.4%.
format: 2
scenarios:
  - name: halts
    question: How likely is a halt?
    profile: mainnet-2025
    nodes: { consensus: 8, collection: 2, execution: 6, verification: 5, access: 2 }
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }   # at 10 min, such frequent restores would stall sealing
    seeds: 1..70   # per stratum
    upgrade-study:
      strategies: [hcu]
      verifiers: like-execution
      rollout: { over: 3m, across: epoch-switchover }
      restarts: { every: 30m }
      restores: { every: 15m, backup-age: 1m..4m }
      joiners: { share: 10% }
      rare-cause: unsafe-orderings

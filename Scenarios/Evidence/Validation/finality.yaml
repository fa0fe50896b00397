# The Crescendo upgrade cut the target view time from 1,250 to 800 ms. The working group published a 36 % lower finality
# latency (2024-04-25), which is (1250 - 800) / 1250. Each set has the flags of its period. Metric: finality-p50. The
# model gives 29.4 ± 0.4 % with flow-go's default KI, which differs from the published value, and 34.95 ± 0.03 % with KI
# 0.06 (n=10).
format: 2
scenarios:
  - name: finality
    question: How much sooner are blocks final at 800 ms than at 1,250 ms?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: tau0-1250
        epoch: { target-view-time: 1250ms }
        flags: --hotstuff-min-timeout=2500ms --cruise-ctl-min-view-duration=600ms
          --cruise-ctl-max-view-duration=1600ms
      - name: tau0-800
      - name: tau0-1250-ki-test
        epoch: { target-view-time: 1250ms }
        flags: --hotstuff-min-timeout=2500ms --cruise-ctl-min-view-duration=600ms
          --cruise-ctl-max-view-duration=1600ms
        constants: { KI: 0.06 }
      - name: tau0-800-ki-test
        constants: { KI: 0.06 }

# Which set of parameters should the network run?
# It takes about 5 CPU-minutes.
format: 2
scenarios:
  - name: tune
    question: Which timeouts and gains give the lowest finality latency while epochs end on time?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 300, target-view-time: 800ms }
    sets: [ { name: shipped } ]                        # the baseline: flow-go's defaults
    tune:                                              # searches for better sets
      runs: 3000                                       # the budget; 'flowsim plan' estimates the time
      ranges:
        hotstuff-min-timeout: 900ms..2s
        cruise-ctl-max-view-duration: 850ms..1s
        KI: 0.01..1
    conditions:                                        # every set runs in the base case and under each of these
      - name: tenth-offline
        faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
      - name: behind-schedule
        epoch: { behind-schedule: 5s }
    limits:                                            # a set that breaks one is ruled out; calm is the base case
      - { metric: epoch-end-error, within: 2s, in: [calm] }
      - { metric: symptoms, max: 0, in: [calm] }
    decides: [wait-to-finality-p50, wait-to-finality-p99]   # primary metrics, all of equal weight
    seeds: 1..40                                       # confirm the proposals; the search uses other seeds
    duration: { epochs: 1 }

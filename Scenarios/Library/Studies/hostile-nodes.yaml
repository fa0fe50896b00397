# Which share of silent, late or equivocating consensus nodes can each timeout bear?
# The sweep replaces the share in every condition, so each set gets a threshold under each of them.
format: 2
scenarios:
  - name: hostile-nodes
    question: How many silent, late or equivocating nodes can each timeout bear?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..8
    duration: 10m
    sets:
      - { name: today }
      - { name: tighter, cruise-ctl-max-view-duration: 850ms, hotstuff-min-timeout: 950ms }
      - { name: two-seconds, cruise-ctl-max-view-duration: 1500ms, hotstuff-min-timeout: 2s }
    conditions:
      - { name: silent, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }
      - { name: late, liars: [ { late-leader: { role: consensus, share: 10% } } ] }
      - { name: equivocating, liars: [ { twins: { role: consensus, share: 10% } } ] }
    sweep: { conditions.share: [5%, 10%, 20%, 30%] }
    # 99% of transactions are final within 10 s. As a limit on the p99 latency, that would need longer runs.
    limits: [ { metric: wait-over-10s, max: 1% } ]

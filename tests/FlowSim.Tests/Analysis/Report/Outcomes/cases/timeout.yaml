# opens: Nodes timed out in [56]\d% of views with low, vs \d% with today
format: 2
scenarios:
  - name: timeout
    question: Is a lower timeout safe?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..8
    duration: 2m
    sets: [ { name: today }, { name: low, hotstuff-min-timeout: 850ms } ]

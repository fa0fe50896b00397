# opens: The sets differ most in local timeouts: [56]\d\d per 1000 with low, vs \d\d(\.\d)? per 1000 with today
format: 2
scenarios:
  - name: timeout
    question: Is a lower timeout safe?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..8
    duration: 2m
    sets: [ { name: today }, { name: low, hotstuff-min-timeout: 850ms } ]

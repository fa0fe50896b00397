# Fits 'outages' of profile mainnet-2024. Compare lost-views with mainnet's weekly median of 1.64 per 1,000 views.
format: 2
scenarios:
  - name: ordinary-week
    question: How many views does mainnet lose in an ordinary week?
    profile: mainnet-2024
    nodes: { consensus: 94, collection: 0, execution: 0, verification: 0, access: 0 }
    outages: ordinary
    seeds: 201..224
    duration: { views: 10000 }
    sets: [ { name: shipped } ]

# opens: Time to seal reached \d+ s \(\d+ s without faults\), because access nodes were unavailable
format: 2
scenarios:
  - name: one-access-node
    question: What happens if one of our two access nodes is offline for a minute?
    profile: mainnet-2026
    seeds: [1]
    nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 2 }
    duration: 3m
    faults: [ { crash: { role: access, count: 1 }, during: 1m..2m } ]

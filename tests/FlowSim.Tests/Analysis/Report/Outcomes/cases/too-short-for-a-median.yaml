# opens: Time to seal
# never: \(median:
format: 2
scenarios:
  - name: short
    question: How long do transactions take?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 3, execution: 3, verification: 3, access: 1 }
    seeds: 1..2
    duration: 30s

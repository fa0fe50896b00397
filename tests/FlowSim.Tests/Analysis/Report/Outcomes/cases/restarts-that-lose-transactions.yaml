# opens: .* stalled at max offline
# says: 100%: .*transactions .*were lost
format: 2
scenarios:
  - name: restarts-that-lose-transactions
    question: What happens if we restart consensus nodes for an upgrade one by one, 30% at a time, or all at once?
    profile: mainnet-2026
    seeds: 1..2
    nodes: { consensus: 10, collection: 2, execution: 3, verification: 3, access: 1 }
    duration: 4m
    upgrade:
      images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ]
      operators: { downtime: 10s }
      rollouts: [ { image: new, of: { role: consensus }, from: 1m, max-offline: 10% } ]
    sweep: { upgrade.rollouts.1.max-offline: [10%, 30%, 100%] }

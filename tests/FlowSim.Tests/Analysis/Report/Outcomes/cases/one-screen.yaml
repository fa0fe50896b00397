# opens: Nodes diverged with rolling, but not with hcu or protocol-version .not in flow-go
# tells: rolling divergence 4/4 images disagreed
# tells: rolling halt 1/4 same result
# never: wrong rules|by chance|4 of 4.*4 of 4
format: 2
scenarios:
  - name: strategies
    question: How often do execution nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    pipeline: { clusters: 1, workload: { rate: 1 } }
    seeds: 1..4
    decides: [diverged-run, halted]
    upgrade-study: { strategies: [hcu, protocol-version, rolling], change: { chunks-affected: 10% } }

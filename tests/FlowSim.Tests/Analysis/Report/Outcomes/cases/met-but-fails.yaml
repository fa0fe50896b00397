# opens: The scenario fails, as sealing halted, although
# tells: base halt 2/2 too few execution nodes
format: 2
scenarios:
  - name: met-but-fails
    question: Do transactions still become final if the execution nodes crash?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 1 }
    faults: [ { crash: { role: execution }, during: 30s.. } ]
    duration: 4m
    seeds: 1..2
    expect: [ { metric: block-rate, min: 1 } ]

# opens: The return to schedule took [^,]* with today, vs \d\d s with low
format: 2
scenarios:
  - name: gain
    question: Does a lower gain recover sooner?
    profile: mainnet-2026
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { behind-schedule: 20s }
    seeds: 1..8
    duration: 5m
    sets: [ { name: today }, { name: low, constants: { KI: 0.06 } } ]

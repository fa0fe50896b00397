# opens: No outcome differs clearly
# says: Time to seal reached \d+ s with crashed.*, vs \d+ s with frozen
format: 2
scenarios:
  - name: q04
    question: What do clients see if one of two access nodes freezes for a minute, vs if it crashes?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    pipeline: { clusters: 1, workload: { rate: 5, scripts: 0.3 } }
    seeds: 1..4
    duration: 3m
    sets:
      - { name: frozen, faults: [ { pause: { role: access, count: 1 }, during: 50s..110s } ] }
      - { name: crashed, faults: [ { crash: { role: access, count: 1 }, during: 50s..110s } ] }

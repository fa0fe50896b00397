# opens: Collection stalled .*stalled at the end of a run
format: 2
scenarios:
  - name: stalled-again
    question: What happens if a European region is cut off from the rest for a minute?
    profile: mainnet-2026
    seeds: [3]
    nodes: { consensus: 10, collection: 4, execution: 4, verification: 4, access: 2 }
    duration: 4m
    network: { placement: { us-east-1: 2, us-west-2: 1, eu-central-1: 1 } }
    faults: [ { partition: [ { region: eu-central-1 }, rest ], during: 1m..2m } ]

# opens: Collection stalled for 69 s in 1 of 3 runs at clusters 2, because a cluster lost its quorum
# says: , and for [^.]*\d s in \d more run
format: 2
scenarios:
  - name: clusters
    question: What happens if two of 12 collection nodes fail, in one cluster or in two?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 12, execution: 3, verification: 3, access: 1 }
    seeds: 1..3
    duration: 3m
    faults: [ { crash: { role: collection, count: 2 }, during: 1m..2m } ]
    sweep: { pipeline.clusters: [1, 2] }

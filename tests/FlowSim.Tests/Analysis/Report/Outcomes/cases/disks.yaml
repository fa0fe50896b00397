# opens: Median finality latency was [^,]* with fast, vs
# says: on a slower network is no gain
format: 2
scenarios:
  - name: disks
    question: What happens with slow disks?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    seeds: 1..8
    duration: 2m
    sets: [ { name: fast }, { name: slow, persist: 80ms } ]

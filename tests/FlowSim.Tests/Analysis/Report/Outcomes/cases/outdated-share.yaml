# opens: Sealing stalled longest at missed-wave share 50%
# says: 50%[^:]*: sealing stalled for up to \d+ s
# says: late nodes were back
# never: miss their wave|never=
format: 2
scenarios:
  - name: outdated-share
    question: What happens if the protocol version switches when only some of the nodes have upgraded?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 2, execution: 2, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 } }
    seeds: 1..2
    upgrade-study: { strategies: [protocol-version], rollout: { over: 2m } }
    sweep: { never: [10%, 50%] }

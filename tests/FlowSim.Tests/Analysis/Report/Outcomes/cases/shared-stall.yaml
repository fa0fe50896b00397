# opens: Nodes diverged[^:]* with rolling
# shows: diverged-run: [1-3] of 3; 0 of 3; 0 of 3$
# never: collection stalled|(hcu|protocol-version)[^:]*: nodes diverged
format: 2
scenarios:
  - name: shared-stall
    question: What happens if a release that changes 3% of chunks goes out rolling, by HCU or by protocol version?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    seeds: 1..3
    pipeline: { clusters: 1, workload: { rate: 2 } }
    upgrade-study: { strategies: [rolling, hcu, protocol-version], change: { chunks-affected: 3% }, rollout: { over: 1m }, drain: { window: 10s } }

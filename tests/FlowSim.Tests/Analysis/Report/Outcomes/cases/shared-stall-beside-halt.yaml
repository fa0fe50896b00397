# opens: Finalization halted
# tells: rolling divergence 3/3
# says: hcu: sealing paused.*protocol-version[^:]*: finalization stalled
# shows: halt: [1-3] of 3; 0 of 3; 0 of 3$
# shows: diverged-run: 3 of 3; 0 of 3; 0 of 3$
# shows: details overdue-transactions: [1-9]\d*; 0; 0$
# never: the rollout took
format: 2
scenarios:
  - name: shared-stall-beside-halt
    question: What happens if a release that changes results goes out by rolling upgrade, HCU or protocol version?
    profile: mainnet-2026
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..3
    nodes: { consensus: 4, collection: 2, execution: 5, verification: 3, access: 1 }
    upgrade-study:
      strategies: [rolling, hcu, protocol-version]
      change: { chunks-affected: 2% }
      rollout: { over: 1m }
      drain: { window: 10s }

# opens: The scenario fails, as finalization halted. Finalization halted in 3 of 3 runs at 4 offline nodes, because consensus lost
# says: 3: finalization stalled for [^;]* or more in 3 of 3 runs
# shows: halt: (0 of 3; ){4}3 of 3$
# shows: overdue-transactions: (0; ){3}\d+; [1-9]\d*$
# shows: details lost-views:outcome: 0%; 1\d%; 
# shows: median-latency: (\d+ s; ){4}halted$
# never: time to seal
format: 2
scenarios:
  - name: crashes-for-good
    question: "What happens as more and more of ten consensus nodes crash for good, from none to four?"
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 10, collection: 2, execution: 2, verification: 3, access: 1 }
    epoch: { views: 2000, target-view-time: 800ms }
    duration: 240s
    faults:
      - { crash: { role: consensus, count: 1 }, during: 60s.. }
    sweep: { faults.crash.count: [0, 1, 2, 3, 4] }

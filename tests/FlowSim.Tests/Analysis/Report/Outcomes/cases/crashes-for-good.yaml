# opens: Finalization halted in 3 of 3 runs at 4 offline nodes, because consensus lost
# says: 0: .* 1: .* 1\d% of views were lost 2: .* 3: no halt; finalization stalled for [^;]* or more.* 4: 
# says: 4: .* transactions stayed unsealed
# never: [34]: .*time to seal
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

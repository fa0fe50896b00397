# opens: low-ki is best
# tells: today stall:Finalization 10/10 lost its quorum
# tells: low-ki stall:Finalization 10/10 lost its quorum
# shows: gap:finalization: 6[01] s; 6[01] s$
# never: [48] of 10|next choice
format: 2
scenarios:
  - name: cliff
    question: Which set copes better with a lost quorum?
    profile: mainnet-2026
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    faults: [ { crash: { role: consensus, count: 3 }, during: 60s..118800ms } ]
    duration: 8m
    seeds: 1..10
    decides: [wait-to-finality-p99]
    sets: [ { name: today }, { name: low-ki, KI: 0.02 } ]

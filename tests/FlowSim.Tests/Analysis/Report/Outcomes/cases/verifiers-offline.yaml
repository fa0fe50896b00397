# opens: Sealing stalled for up to 10\d s in 3 of 3 runs, because the verifiers
# says: Time to seal reached 11\d s
# shows: No run had a halt or a lost transaction
# shows: gap:sealing: 10\d s; ≤10 s$
# never: did not resume|lost|[Ff]inalization stalled
format: 2
scenarios:
  - name: verifiers-offline
    question: "What happens if every verification node is down for 90 seconds?"
    profile: mainnet-2026
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    duration: 330s
    faults:
      - { crash: { role: verification }, during: 60s..150s }

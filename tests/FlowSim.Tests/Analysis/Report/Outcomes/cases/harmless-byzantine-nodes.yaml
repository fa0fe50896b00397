# opens: Nodes timed out in \d+% of views with spam
# shows: No run had a fork or a stall
# never: fork|stalled|halted
format: 2
scenarios:
  - name: harmless-byzantine-nodes
    question: What happens if three of ten consensus nodes withhold votes, propose late or spam timeouts?
    profile: mainnet-2026
    seeds: [1]
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    duration: 3m
    sets:
      - { name: honest }
      - { name: withhold, liars: [ { vote-withholder: { role: consensus, count: 3 } } ] }
      - { name: late, liars: [ { late-leader: { role: consensus, count: 3 } } ] }
      - { name: spam, liars: [ { timeout-spammer: { role: consensus, count: 3 } } ] }

# The four plans of the tour's 'upgrade-strategies', with at least 100 nodes in every role. The README has the result.
# The rollout takes 3 min instead of 2, so that at most 8% of a role is offline at once.
# Seeds 1 to 16 are the only ones that we tried.
#   flowsim run Scenarios/Library/Studies/hundreds.yaml
format: 2
scenarios:
  - name: at-520
    question: How often do rolling or rejoining execution nodes diverge among 520 nodes?
    profile: mainnet-2026
    nodes: { consensus: 100, collection: 100, execution: 100, verification: 100, access: 120 }
    pipeline: { clusters: 4 }
    seeds: 1..16
    decides: [diverged-per-rejoin, diverged-per-node-upgrade, halted]
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 0.5% }
      rollout: { over: 3m, max-offline: 8%, wait-for: started }
      observe: 90s
    sets:
      - name: hcu
        description: a node misses the 2 min before an agreed height, and catches up on its old software
        upgrade-study:
          restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 } }
      - name: hcu-mistake
        description: the same node is upgraded before it catches up
        upgrade-study:
          restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 }, returns-with: new-image }
      - name: protocol-version
        description: the same outage, but the release has both the old and the new rules
        upgrade-study:
          strategies: [protocol-version]
          restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 } }
      - name: rolling
        description: nodes upgrade in waves, with no agreed height and no outage
        upgrade-study: { strategies: [rolling] }

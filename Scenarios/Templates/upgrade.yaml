# What happens if a release is staged step by step, and continued or rolled back after its canaries?
format: 2
scenarios:
  - name: upgrade
    question: What if a faulty release continues after one canary, or is rolled back?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 7, verification: 4, access: 1 }
    seeds: 1..8                                        # no 'duration': the runs last until all steps are observed
    may-halt: true
    decides: [halt-or-incorrect-seal, diverged-nodes]
    upgrade:
      images:
        - { name: old, version: 0.42.0 }
        - { name: new, version: 0.42.1, bugs: [ { name: metering, chance: 0.05 } ] }   # changes 5% of the chunks
      operators: { downtime: 10s }
      rollouts:                                        # a group is drawn once per seed, and keeps its nodes
        - { image: new, from: 30s, of: { group: canaries, role: execution, count: 1 } }   # two could fork
        - { image: new, from: 2m, of: { role: execution, except: [canaries] }, max-offline: 33% }
    sets:
      - { name: continue }
      - name: rollback                                 # the second step takes the canary back instead
        upgrade.rollouts.2.image: old
        upgrade.rollouts.2.of: { group: canaries }
    # sweep: { upgrade.images.new.bugs.chance: [0.001, 0.05] }   # varies any value of an entry

# Should a security fix ship by an HCU, behind a flag that the version beacon switches, or by a component version?
# flow-go's code switches the flag when a node knows of the boundary, and its comments say at the boundary's height.
format: 2
scenarios:
  - name: security-fix
    question: How should the next security fix ship?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 5, verification: 6, access: 1 }
    seeds: 1..8
    processing: { load-state: 8s }
    upgrade-study:
      change: { chunks-affected: 10% }
      rollout: { roles: [execution, verification], over: 2m }
    sets:
      - { name: hcu, upgrade-study: { strategies: [hcu], drain: { window: 10s } } }
      - { name: flag, upgrade-study: { strategies: [beacon-flag] } }
      - name: at-height
        upgrade-study: { strategies: [beacon-flag] }
        upgrade: { strategy: { flips: at-height } }
      - { name: component, upgrade-study: { strategies: [component-versions] } }
    conditions:
      - name: restores
        upgrade-study: { restores: { every: 10m, backup-age: 1m..3m } }
      - name: four-late
        upgrade-study: { rollout: { late: { of: { role: execution, count: 4 }, by: 2m } } }
    decides: [halt-or-incorrect-seal, diverged-nodes, sealing-lost]

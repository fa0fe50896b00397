# A scripted HCU; see docs/script-an-upgrade.md. The offline node diverges, because it stops at height 100,
# gets v3, and applies its rules to the blocks of v2. That is avoided if its operator stages v2 after it has started
# on v1, and before it stops at height 100. To try that, add 'duration: 10m', and 'group: away' to the fault's selector.
# Then write under 'upgrade': mistakes: [ { act: stage, image: v2, of: { group: away }, at: 301s } ]
format: 2
scenarios:
  - name: two-upgrades
    question: Does a node that misses two upgrades diverge?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    seeds: 1..4
    faults: [ { crash: { role: execution, count: 1 }, during: 30s..5m } ]
    protocol:
      governance:
        - { at: 0s, freeze-period: 10 }
        - { at: 5s, version-boundary: { height: 100, version: 0.43.0 } }
        - { at: 130s, version-boundary: { height: 280, version: 0.44.0 } }
    upgrade:
      strategy: { name: hcu }
      images:
        - { name: v1, version: 0.42.0 }
        - { name: v2, version: 0.43.0, behaviours: [ { name: fees, sensitivity: 10% } ] }
        - { name: v3, version: 0.44.0, behaviours: [ { name: storage, sensitivity: 10% } ] }
      operators: { downtime: 10s, swap-delay: 30s }
      releases: [ { at: 10s, image: v2 }, { at: 3m, image: v3 } ]
      # flow-go's verifiers do not stop. Their operators restart them during the pause, after the last old block.
      rollouts:
        - { image: v2, of: { role: verification }, from: 10s, not-before-height: 122 }
        - { image: v3, of: { role: verification }, from: 3m, not-before-height: 302 }

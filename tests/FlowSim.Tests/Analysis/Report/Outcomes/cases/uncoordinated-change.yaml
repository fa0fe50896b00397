# opens: The scenario fails, as sealing halted. Sealing halted in 3 of 3 runs with uncoordinated
# tells: uncoordinated divergence 3/3 images disagreed
# tells: hcu pause:Sealing 3/3
# shows: halt: 3 of 3; 0 of 3$
# shows: divergence: 3 of 3; 0 of 3$
# shows: overdue-transactions: [1-9]\d*; 0$
format: 2
scenarios:
  - name: uncoordinated-change
    question: >-
      How does rolling out a breaking execution change without any coordination differ from doing it with an
      HCU?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    protocol:
      staking-views: 1800
      dkg-phase-views: 30
      safety-threshold: 20
      extension-views: 100
    upgrade:
      images:
        - { name: old, version: 0.42.0 }
        - { name: new, version: 0.43.0, behaviours: [ { name: fees, sensitivity: 20% } ] }
      operators: { downtime: 10s, swap-delay: 20s }
    duration: 330s
    sets:
      - name: uncoordinated
        upgrade:
          strategy: { name: rolling }
          reference: network
          rollouts:
            - { image: new, of: { role: execution }, from: 60s, window: 90s }
            - { image: new, of: { role: verification }, from: 60s, window: 90s }
      - name: hcu
        protocol:
          governance:
            - { at: 1s, freeze-period: 10 }
            - { at: 10s, version-boundary: { height: 130, version: 0.43.0 } }
        upgrade:
          strategy: { name: hcu, verifiers: like-execution }
          releases: [ { at: 10s, image: new } ]

# opens: Nodes diverged[^:]* newest-image
# says: newest-image: [^:]*execution-004 was restored [^;]*diverged
# says: image-of-that-time[^:]*: [^:]*execution-004 was restored [^;]*caught up
# shows: divergence: 2 of 2; 0 of 2$
# never: halted|No outcome differs
format: 2
scenarios:
  - name: restore-before-an-hcu
    question: With which image should a node be restored from a backup that predates an HCU?
    profile: mainnet-2026
    seeds: 1..2
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    processing: { load-state: 10s }
    pipeline: { workload: { rate: 1 } }
    protocol:
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 10s, version-boundary: { height: 100, version: 0.43.0 } }
    upgrade:
      images:
        - { name: old, version: 0.42.0 }
        - { name: new, version: 0.43.0, behaviours: [ { name: fees, sensitivity: 20% } ] }
      strategy: { name: hcu, verifiers: like-execution }
      releases: [ { at: 10s, image: new } ]
      operators: { downtime: 10s, swap-delay: 20s }
    duration: 360s
    sets:
      - name: newest-image
        upgrade:
          mistakes: [ { act: restore-backup, of: { nodes: [execution-004] }, at: 170s, backup: 40s, image: new } ]
      - name: image-of-that-time
        upgrade:
          mistakes: [ { act: restore-backup, of: { nodes: [execution-004] }, at: 170s, backup: 40s, image: old } ]

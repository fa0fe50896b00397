# opens: Nodes diverged \(1 of 4 execution nodes\) with wipe
# tells: wipe divergence 1/1 the new image executed blocks of the old rules
# says: new-image[^:]*: [^:]*caught up.* old-image[^:]*: [^:]*caught up.* wipe: [^.]*diverged
# shows: divergence: no; no; yes$
format: 2
scenarios:
- name: how-to-return
  question: How should a node that missed an HCU return?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 4, verification: 3, access: 1}
  processing: {load-state: 8s}
  seeds: [1]
  protocol:
    governance:
    - {at: 0s, freeze-period: 10}
    - at: 5s
      version-boundary: {height: 100, version: 0.43.0}
  upgrade:
    strategy: {name: hcu, verifiers: like-execution}
    images:
    - {name: old, version: 0.42.0}
    - name: new
      version: 0.43.0
      behaviours:
      - {name: fees, sensitivity: 10%}
    operators: {downtime: 10s, swap-delay: 5s}
    releases:
    - {at: 10s, image: new}
  faults:
  - crash:
      nodes: [execution-004]
    during: 30s..4m
  sets:
  - name: new-image
    upgrade:
      mistakes:
      - act: clone-database
        from: execution-001
        image: new
        of:
          nodes: [execution-004]
        at: 230s
  - name: old-image
    upgrade:
      mistakes:
      - act: clone-database
        from: execution-001
        of:
          nodes: [execution-004]
        at: 230s
  - name: wipe
    faults:
    - crash:
        nodes: [execution-004]
      loses: everything
      during: 30s..4m
    upgrade:
      mistakes:
      - act: stage
        image: new
        of:
          nodes: [execution-004]
        at: 230s

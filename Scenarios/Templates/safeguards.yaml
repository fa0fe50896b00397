# Which safeguard lowers the risk of a height-coordinated upgrade most?
# Not in flow-go: the set max-version, in which verification nodes also stop at the height (like-execution).
format: 2
scenarios:
  - name: safeguards
    question: Which safeguard lowers the risk of a height-coordinated upgrade most?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 3, access: 1 }   # keeps the profile's 7 execution and 19 verification nodes
    processing: { load-state: 8s }                      # at 10 min, such frequent restores would stall sealing
    seeds: 1..20
    upgrade-study:                                      # 'flowsim schema' describes all keys
      strategies: [hcu]
      verifier-restarts: { before: 10s, after: 0s }     # operators restart them around the height
      change: { chunks-affected: 1% }
      rollout: { waves: [25%, 40%, rest], over: 3m, staged: 3m }
      restarts: { every: 30m }                          # per node
      restores: { every: 15m, backup-age: 4m }          # per execution, verification or access node
    sets:                                               # each overrides part of the study, key by key
      - { name: today }                                 # the baseline
      - { name: max-version, upgrade-study: { max-version: true } }
      - { name: not-staged, upgrade-study: { rollout: { staged: 0s } } }
      - { name: fresh-backups, upgrade-study: { restores: { backup-age: 30s } } }
    # sweep: { chunks-affected: [0.1%, 1%, 10%] }       # runs every set at each value

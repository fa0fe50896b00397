# How often do rolling or rejoining nodes diverge under each upgrade strategy?
format: 2
scenarios:
  - name: divergence
    question: How often do rolling or rejoining nodes diverge?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 3, access: 2 }   # keeps the profile's 7 execution and 19 verification nodes
    processing: { load-state: 8s }                    # at 10 min, such frequent restores would stall sealing
    seeds: 1..15
    upgrade-study:                                    # 'flowsim schema' describes all keys
      strategies: [hcu, protocol-version, rolling]
      change: { chunks-affected: 1% }                 # add a bug: bug: { chunks-affected: 0.3% }
      rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }
      restarts: { every: 30m }                        # per node; 'for' sets the time offline, and 'of' the nodes
      restores: { every: 15m, backup-age: 1m..4m }    # per execution, verification or access node
      joiners: { share: 10%, on-old-image: 50% }      # half before the rollout, half after activation
      verifier-restarts: { before: 0s, after: 10s }   # under hcu, operators restart them around the height

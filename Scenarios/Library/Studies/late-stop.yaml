# What a stop one block after the activation would cost under protocol-version. It needs an old image that can create
# the new version but not decode it, as flow-go does with its unfinished version 3. The worst case: the release changes
# every chunk. With 'at-activation', no node can diverge. Results: docs/findings/hcu.md.
format: 2
scenarios:
  - name: late-stop
    question: How often do nodes diverge if the old image stops one block late?
    profile: mainnet-2026
    nodes: { consensus: 8, collection: 2, access: 2 }
    seeds: 1..20
    upgrade-study:
      strategies: [protocol-version]
      old-image-stops: one-block-later
      change: { chunks-affected: 100% }
      rollout: { never: 10% }

  - name: late-stop-orderings
    question: Which orderings are unsafe if the old image stops one block late?
    profile: mainnet-2026
    seeds: [1]
    upgrade-study: { strategies: [protocol-version], old-image-stops: one-block-later, orderings: all }

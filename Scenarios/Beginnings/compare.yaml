# Which of two or more settings is better?
format: 2
scenarios:
  - name: compare
    question: Does a longer timeout help when nodes are away?      # what the report says above the answer
    profile: mainnet-2024                                          # the network; 'flowsim schema' lists all profiles
    # Without this line there are 94 consensus nodes, as on mainnet. Twenty are enough to try things out.
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 500, target-view-time: 800ms }                 # short, as most answers do not need a week
    faults:                                                        # what goes wrong for all sets
      - { crash: { role: consensus, share: 10% }, during: 0s.. }
    seeds: 1..10                                                   # what most runs do; 1..45 for the average too
    duration: { epochs: 1 }
    decides: [wait-to-finality-p50]                                # the metric that answers the question
    sets:                                                          # the first is what the others are compared with
      - name: shipped                                              # flow-go's defaults
      - name: longer
        flags: --hotstuff-min-timeout=2s                           # as on a node's command line

# Have the results changed since the accepted baseline?
format: 2
scenarios:
  - name: usual                                        # all five roles, no faults
    question: How long do transactions take to be sealed?
    profile: mainnet-2026                              # the network; 'flowsim schema' lists all profiles
    nodes: { consensus: 20, collection: 12, execution: 4, verification: 5, access: 2 }
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10                                       # one detects a change; ten can show that it is worse
    duration: { time: 5m }
    decides: [tx-seal-p50]
    sets:
      - name: shipped                                  # flow-go's defaults; write your own flags here
        flags: --hotstuff-min-timeout=1045ms
    expect:                                            # must hold in every run
      - { metric: symptoms, max: 0 }                   # no halt, long stall, lagging node or the like
  - name: tenth-off                                    # faults reveal regressions that a healthy network hides
    question: Does an epoch end on time with 10% of nodes offline?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 500, target-view-time: 800ms }
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..10
    duration: { epochs: 1 }
    sets: [ { name: shipped } ]
    expect:
      - { metric: symptoms, max: 0 }
      - { metric: epoch-end-error, min: -2.5, max: 2.5 }   # seconds
  - name: upgrade                                      # a height-coordinated upgrade
    question: Does an upgrade end without a halt or a diverged execution node?
    profile: mainnet-2026
    nodes: { consensus: 4, collection: 2, execution: 3, verification: 5, access: 1 }
    seeds: 1..3
    upgrade-study:
      strategies: [hcu]
      change: { chunks-affected: 100% }                # so that any use of the wrong version shows
      rollout: { roles: execution-and-verification, over: 1m }
    expect:
      - { metric: symptoms, max: 0 }                   # the planned pause is none
      - { metric: halted, max: 0 }
      - { metric: diverged-per-upgrade, max: 0 }       # execution nodes; verifiers do not stop, so some diverge
      - { metric: upgrades-passed, min: 1 }            # an upgrade that never activates harms nothing

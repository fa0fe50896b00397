# Is it safe to upgrade the consensus nodes across a switchover, if some operators are a day late?
# Consensus needs over two thirds of its weight. A node that restarts during the DKG gets no beacon key.
format: 2
scenarios:
  - name: rollout
    question: Is it safe to upgrade the consensus nodes across a switchover, if some operators are a day late?
    profile: mainnet-2026
    nodes: { consensus: 20, collection: 2, execution: 2, verification: 3, access: 1 }   # or a node list with operators
    seeds: 1..2
    upgrade-study:                       # 'flowsim schema' describes all keys
      change: { chunks-affected: 0% }    # the release changes no execution result
      rollout:
        over: 1d
        waves: 1                         # each node restarts at a random time; at most 25% are offline
        wait-for: caught-up              # a node counts as offline until it works again
        late: { by: 1d }                 # after the activation, or without one, after the rollout
    sets:
      - name: compatible                 # old and new nodes work together
        upgrade-study: { strategies: [rolling], rollout: { roles: [consensus] } }
      - name: protocol-version           # at its activation, old nodes of all roles exit
        upgrade-study: { strategies: [protocol-version] }
    sweep:
      phase: [staking, dkg, committed]   # in which the waves take place; the switchover follows
      late: [15%, 25%, 40%]              # of the operators; without any in a node list, of each role

# Which procedure loses the least time in a height-coordinated upgrade, if seals need approvals?
# Only then can verifiers halt sealing. Remove the line 'pipeline' for mainnet, where some nodes require none.
# It takes about 20 CPU-minutes. Removing the condition 'early' saves about two thirds of that.
# Not in flow-go: the last two sets, with verification nodes that stop (like-execution) and with max-version.
# The release changes many chunks, so that 24 seeds see outages. Mainnet's usual upgrade loses far less time.
format: 2
scenarios:
  - name: procedures
    question: Which procedure loses the least time in a height-coordinated upgrade, if seals need approvals?
    profile: mainnet-2026
    nodes: { consensus: 5, collection: 1, execution: 5, access: 1 }   # keeps mainnet's 19 verification nodes
    pipeline: { switches: { required-construction-seal-approvals: 1 } }
    seeds: 1..24                                       # separating similar sets takes about 100
    decides: [sealing-lost]                            # its mean, weighted by the chances: the expected downtime
    upgrade-study:                                     # 'flowsim schema' describes all keys
      strategies: [hcu]
      change: { chunks-affected: 3%, release: patch }  # an assumption; ask the release's authors
      rollout: { roles: execution-and-verification }   # as in Flow's guide
      verifier-restarts: { before: 5m, after: 5m }     # around the upgrade height
      recovery: { diagnosis: 40m }                     # the runbook; a constant, near the default's mean, cuts noise
    conditions:                                        # 2 of mainnet's 37 HCUs had early execution nodes
      - { name: early, chance: 5%, upgrade-study: { early: { execution: 2 } } }
    sets:
      - { name: guide, upgrade-study: { verifier-restarts: { before: 0s, after: 5m } } }   # the baseline: none early
      - { name: spread }
      - { name: together, upgrade-study: { verifier-restarts: { before: 10s, after: 0s } } }
      # - { name: at-height, upgrade-study: { verifier-restarts: { before: 0s, after: 10s } } }
      - { name: drain, upgrade-study: { drain: { window: 1m } } }   # execution waits for the verifiers
      - { name: verifiers-stop, upgrade-study: { verifiers: like-execution } }
      - { name: max-version, upgrade-study: { max-version: exact } }

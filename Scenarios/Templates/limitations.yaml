# Which upgrade mechanism removes which limitation of height-coordinated upgrades (HCUs)?
# Not in flow-go: only the set hcu-today is flow-go. The others add verification nodes that stop at the height
# (like-execution), a max-version, protocol versions for execution, or memory-only beacons.
format: 2
scenarios:
  - name: limitations
    question: Which upgrade mechanism removes which limitation of the height-coordinated upgrade?
    profile: mainnet-2026
    seeds: [1]                                        # with more seeds, the gravest outcome counts
    upgrade-study: { strategies: [hcu], orderings: all }
    sets:                                             # the columns; in flow-go, operators swap the verification nodes
      - { name: hcu-today }
      - { name: hcu-verifiers-stop, upgrade-study: { verifiers: like-execution } }
      - { name: hcu-max-version, upgrade-study: { max-version: exact } }
      - { name: protocol-version, upgrade-study: { strategies: [protocol-version] } }
      # Hypothetical: today's HCU, if snapshots lacked the version beacon.
      - { name: hcu-2024, upgrade-study: { orderings: { knowledge: memory-only } } }

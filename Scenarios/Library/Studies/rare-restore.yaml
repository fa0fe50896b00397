# Not in flow-go: verification nodes stop at the height of an HCU ('verifiers: like-execution').
#
# The risk per upgrade from a rare event: each node is restored from a backup once in 75 days. See docs/rare-causes.md.
#
# Expected: under hcu a restore diverges if the node has the new image and its backup is from before the boundary. That
# holds from the swap until the backup age has passed, for 180 s - 20 s. With four execution nodes the risk is
# 1 - exp(-4 * 160 s / 1800 h) = 1 in 10,100. Under protocol-version a restored node executes old blocks by the old
# rules. Under rolling, nodes diverge without any restore.
format: 2
scenarios:
  - name: rare-restore
    question: How likely is it that a restored execution node diverges during an upgrade?
    profile: mainnet-2025
    nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
    pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: { load-state: 8s }   # keeps the runs short; the risk does not depend on it
    seeds: 1..60
    upgrade-study:
      strategies: [hcu, protocol-version, rolling]
      verifiers: like-execution
      change: { chunks-affected: 100% }
      rollout: { waves: 1, over: 1m }
      restores: { every: 1800h, backup-age: 3m }
      rare-cause: { event: restore, role: execution }

# opens: Finalization or sealing stalled longest at strategy share 67%
# says: At every level, [^.]*were refused
# says: activated at [89](\.\d)? min at 90%
# shows: details activation: (2(\.\d)? min|1\d\d s); [89](\.\d)? min$
format: 2
scenarios:
- name: ready-share
  question: Which share of ready nodes should activate a version?
  profile: mainnet-2026
  nodes: {consensus: 10, collection: 1, execution: 2, verification: 3, access: 1}
  seeds: [1]
  protocol: {safety-threshold: 20}
  upgrade:
    strategy: {name: when-ready, share: 90%, within: 100}
    images:
    - name: old
      version: 0.42.0
      protocol-versions: [0, 2]
    - name: new
      version: 0.43.0
      protocol-versions: [0, 3]
    operators: {downtime: 5s, swap-delay: 2m}
    releases:
    - {at: 0s, image: new}
    rollouts:
    - image: new
      of:
        except: [slow]
      from: 30s
      window: 1m
      max-offline: 10%
    - image: new
      of: {group: slow, role: consensus, count: 3}
      from: 8m
      window: 30s
      max-offline: 10%
  sweep:
    upgrade.strategy.share: [67%, 90%]

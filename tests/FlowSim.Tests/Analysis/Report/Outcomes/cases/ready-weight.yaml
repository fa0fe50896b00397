# opens: The upgrade did not complete[^.]* with big-missing
# says: small-missing[^:]*: [^:]*the upgrade activated
# says: With every set, [^.]*were refused
format: 2
scenarios:
- name: ready-weight
  question: Does readiness count weight?
  profile: mainnet-2026
  nodes: weights.csv
  seeds: [1]
  protocol: {safety-threshold: 20}
  duration: 8m
  upgrade:
    strategy: {name: when-ready, share: 80%, within: 200}
    images:
    - name: old
      version: 0.42.0
      protocol-versions: [0, 2]
    - name: new
      version: 0.43.0
      protocol-versions: [0, 3]
    operators: {downtime: 5s, swap-delay: 20s}
    releases:
    - {at: 0s, image: new}
  sets:
  - name: big-missing
    upgrade:
      rollouts:
      - image: new
        of:
          except: [big]
        from: 30s
        window: 1m
        max-offline: 10%
  - name: small-missing
    upgrade:
      rollouts:
      - image: new
        of:
          except: [s1, s2]
        from: 30s
        window: 1m
        max-offline: 10%

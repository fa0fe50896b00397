# opens: Epoch fallback mode began.* did not end
# says: sealing paused for (up to )?4\d s
format: 2
scenarios:
- name: hcu-in-fallback
  question: Can I run an HCU while the network is in epoch fallback mode?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 4, execution: 4, verification: 4, access: 2}
  pipeline: {clusters: 1}
  seeds: [1]
  epoch: {views: 300, target-view-time: 800ms}
  faults:
  - crash: {role: consensus, count: 2}
    during: 45s..55s
  - crash: {role: consensus, count: 2}
    during: 80s..90s
  protocol:
    staking-views: 30
    dkg-phase-views: 40
    safety-threshold: 30
    extension-views: 200
    governance:
    - {at: 0s, freeze-period: 10}
    - at: 260s
      version-boundary: {height: 450, version: 0.43.0}
  upgrade:
    strategy: {name: hcu}
    drain: {window: 10s}
    images:
    - {name: old, version: 0.42.0}
    - name: new
      version: 0.43.0
      behaviours:
      - {name: fees, sensitivity: 1%}
    operators: {downtime: 10s, swap-delay: 20s}
    releases:
    - {at: 10s, image: new}

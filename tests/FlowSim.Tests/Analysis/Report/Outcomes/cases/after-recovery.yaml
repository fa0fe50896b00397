# opens: Epoch fallback mode began.* and later ended
# says: stalled for 5(\.\d)? min
# says: [56]\d\d of 1,\d+ transactions were refused
# says: epochs? started
format: 2
scenarios:
- name: after-recovery
  question: Does the epoch after a recovery epoch begin?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 2, verification: 3, access: 1}
  epoch: {views: 400, target-view-time: 800ms}
  protocol:
    staking-views: 60
    dkg-phase-views: 60
    safety-threshold: 20
    extension-views: 200
    governance:
    - at: 370s
      recover: {}
  faults:
  - crash: {role: collection}
    during: 20s..330s
  duration: 15m
  seeds: [1]

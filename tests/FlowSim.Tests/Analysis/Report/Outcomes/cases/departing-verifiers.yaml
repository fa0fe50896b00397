# opens: The scenario fails, as sealing halted. Sealing halted with switched-off, because the verifiers of a chunk were unavailable
# says: stay-on: sealing stalled for
# shows: halt: no; yes$
format: 2
scenarios:
- name: departing-verifiers
  question: May departing verifiers switch off at the switchover if execution lags?
  profile: mainnet-2026
  pipeline: { switches: { required-construction-seal-approvals: 1 } }
  nodes: {consensus: 4, collection: 1, execution: 3, verification: 6, access: 1}
  epoch: {views: 500, target-view-time: 800ms}
  protocol:
    staking-views: 200
    dkg-phase-views: 60
    safety-threshold: 20
    extension-views: 100
    members:
    - of: {group: old, role: verification, count: 3}
      leaves-after: 0
    - of: {role: verification, count: 3}
      joins: 1
  duration: 12m
  seeds: [1]
  sets:
  - name: stay-on
    faults:
    - pause: {role: execution}
      during: 380s..460s
  - name: switched-off
    faults:
    - pause: {role: execution}
      during: 380s..460s
    - crash: {group: old}
      during: 410s..

# opens: Nodes got stuck for good \(consensus-\d+\) with late-restarts[^.]*beacon key
# never: stuck[^.]*(on-time|late )
format: 2
scenarios:
- name: joiner-in-dkg
  question: What if a new consensus node starts in the middle of the DKG?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 1, execution: 2, verification: 3, access: 1}
  epoch: {views: 500, target-view-time: 800ms}
  protocol:
    staking-views: 60
    dkg-phase-views: 100
    safety-threshold: 20
    extension-views: 100
    members:
    - of: {group: new, role: consensus, count: 1}
      joins: 1
  duration: 520s
  seeds: [1]
  sets:
  - {name: on-time}
  - name: late
    faults:
    - crash: {group: new}
      during: 0s..160s
  - name: late-restarts
    faults:
    - crash: {group: new}
      during: 0s..160s
    - crash: {group: new}
      during: 420s..425s

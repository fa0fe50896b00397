# opens: Epoch fallback mode did not end[^.]*rejected
# says: accepted: epoch fallback mode ended at 1\d s; the next epoch started
format: 2
scenarios:
- name: rejected-recovery
  question: Does a recovery with the wrong first view end epoch fallback mode?
  profile: mainnet-2026
  nodes: {consensus: 4, collection: 1, execution: 2, verification: 3, access: 1}
  pipeline: {clusters: 1, workload: {rate: 1}}
  epoch: {views: 300, target-view-time: 800ms}
  protocol: {staking-views: 100, dkg-phase-views: 40, safety-threshold: 20, extension-views: 100}
  state: {view: 1000, final-view: 1100, phase: fallback}
  duration: 2m
  seeds: [1]
  sets:
  - {name: accepted, protocol: {governance: [{at: 5s, recover: {}}]}}
  - {name: rejected, protocol: {governance: [{at: 5s, recover: {first-view-ahead: 5}}]}}

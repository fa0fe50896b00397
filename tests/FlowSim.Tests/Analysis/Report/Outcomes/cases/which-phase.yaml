# opens: Epoch fallback mode began[^.]* with phase=dkg
# says: phase=staking[^:]*: the next epoch started
format: 2
scenarios:
- name: which-phase
  question: In which phase may consensus nodes get a release that activates a protocol version?
  profile: mainnet-2026
  nodes: {consensus: 7, collection: 1, execution: 3, verification: 3, access: 2}
  pipeline: { workload: { rate: 0.5 } }
  seeds: [1]
  upgrade-study:
    strategies: [protocol-version]
    change: {chunks-affected: 0%}
    rollout: {over: 2m, phase: staking}
  sweep:
    phase: [staking, dkg]

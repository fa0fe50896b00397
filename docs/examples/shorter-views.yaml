# Can views be shorter than 0.8 s? Consensus alone; flags by the rule of docs/compare-parameters.md. Quoted in
# docs/findings/consensus.md.
format: 2
scenarios:
  - name: shorter-views
    question: Does consensus keep up with views shorter than 0.8 s?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000, target-view-time: 800ms }
    seeds: 1..10
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: tau0-800
      - name: tau0-600
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms
      - name: tau0-400
        epoch: { target-view-time: 400ms }
        flags: --cruise-ctl-max-view-duration=510ms --hotstuff-min-timeout=645ms
      - name: tau0-300
        epoch: { target-view-time: 300ms }
        flags: --cruise-ctl-max-view-duration=410ms --hotstuff-min-timeout=545ms

  - name: shorter-views-tenth-offline
    question: Do epochs with short views end on time while 10% of the consensus nodes are offline?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000 }
    parameters:
      cruise-ctl-max-view-duration: target-view-time + 110ms
      hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
    faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ]
    seeds: 1..5
    duration: { epochs: 1 }
    sweep: { target-view-time: [400ms, 350ms, 300ms] }

  - name: shorter-views-packet-loss
    question: Do epochs with short views end on time if every link loses 1% of its packets?
    profile: mainnet-2024
    network: { broadcast: gossip }
    nodes: { collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 1000 }
    parameters:
      cruise-ctl-max-view-duration: target-view-time + 110ms
      hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
    faults: [ { packet-loss: 1%, during: 0s.. } ]
    seeds: 1..5
    duration: { epochs: 1 }
    sweep: { target-view-time: [400ms, 350ms, 300ms] }

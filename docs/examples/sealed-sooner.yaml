# Do shorter views seal transactions sooner, or can execution not keep up? What a block takes to execute is known as a
# range: 33 to 167 ms. Both ends, in a calm network and after all execution nodes were off for 60 s.
format: 2
scenarios:
  - name: fast-execution
    question: How soon are transactions sealed if a block executes in 33 ms?
    profile: mainnet-2025
    network: { broadcast: gossip }
    processing: { execute-block: 33ms }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..5
    duration: { time: 300s }
    warmup-views: 50
    decides: [wait-to-seal-p50]
    sets:
      - name: tau0-800
      - name: tau0-700
        epoch: { target-view-time: 700ms }
        flags: --cruise-ctl-max-view-duration=810ms --hotstuff-min-timeout=945ms
      - name: tau0-600
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms
      - name: tau0-500
        epoch: { target-view-time: 500ms }
        flags: --cruise-ctl-max-view-duration=610ms --hotstuff-min-timeout=745ms
  - name: slow-execution
    question: And if it takes 167 ms?
    profile: mainnet-2025
    network: { broadcast: gossip }
    processing: { execute-block: 167ms }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..5
    duration: { time: 300s }
    warmup-views: 50
    decides: [wait-to-seal-p50]
    sets:
      - name: tau0-800
      - name: tau0-700
        epoch: { target-view-time: 700ms }
        flags: --cruise-ctl-max-view-duration=810ms --hotstuff-min-timeout=945ms
      - name: tau0-600
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms
      - name: tau0-500
        epoch: { target-view-time: 500ms }
        flags: --cruise-ctl-max-view-duration=610ms --hotstuff-min-timeout=745ms
  - name: fast-execution-outage
    question: How soon after an outage of execution if a block executes in 33 ms?
    profile: mainnet-2025
    network: { broadcast: gossip }
    processing: { execute-block: 33ms }
    epoch: { views: 2000, target-view-time: 800ms }
    faults:
      - { pause: { role: execution }, during: 100s..160s }
    seeds: 1..5
    duration: { time: 300s }
    warmup-views: 50
    decides: [wait-to-seal-p50]
    sets:
      - name: tau0-800
      - name: tau0-700
        epoch: { target-view-time: 700ms }
        flags: --cruise-ctl-max-view-duration=810ms --hotstuff-min-timeout=945ms
      - name: tau0-600
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms
      - name: tau0-500
        epoch: { target-view-time: 500ms }
        flags: --cruise-ctl-max-view-duration=610ms --hotstuff-min-timeout=745ms
  - name: slow-execution-outage
    question: And if it takes 167 ms?
    profile: mainnet-2025
    network: { broadcast: gossip }
    processing: { execute-block: 167ms }
    epoch: { views: 2000, target-view-time: 800ms }
    faults:
      - { pause: { role: execution }, during: 100s..160s }
    seeds: 1..5
    duration: { time: 300s }
    warmup-views: 50
    decides: [wait-to-seal-p50]
    sets:
      - name: tau0-800
      - name: tau0-700
        epoch: { target-view-time: 700ms }
        flags: --cruise-ctl-max-view-duration=810ms --hotstuff-min-timeout=945ms
      - name: tau0-600
        epoch: { target-view-time: 600ms }
        flags: --cruise-ctl-max-view-duration=710ms --hotstuff-min-timeout=845ms
      - name: tau0-500
        epoch: { target-view-time: 500ms }
        flags: --cruise-ctl-max-view-duration=610ms --hotstuff-min-timeout=745ms

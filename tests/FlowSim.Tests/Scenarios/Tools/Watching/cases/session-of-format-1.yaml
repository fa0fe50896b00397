# Written by flowsim watch, which can resume this session (flowsim-session/1). 'flowsim run' repeats it.
format: 2
scenarios:
  - name: tiny
    question: 'Which is faster? (Changed: Nodes always offline 2 instead of 1; Latency always added 10ms instead of 0ms.)'
    profile: mainnet-2024
    nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
    epoch: { views: 30, target-view-time: 800ms }
    faults:
      - { crash: { role: consensus, count: 2 }, during: 0s.. }
      - { slow-link: { extra: 10ms }, during: 0s.. }
    seeds: 1001..1002
    duration: { epochs: 1 }
    warmup-views: 2
    sets:
      - { name: a }
      - { name: b, constants: { KP: 1 } }
      - { name: b+KI=0.2, constants: { KP: 1, KI: 0.2 } }
      - { name: b+KI=0.2+KI=0.06, constants: { KP: 1, KI: 0.06 } }
      - { name: candidate, constants: { KP: 1, KI: 0.06, KD: 2 } }
x-session:
  format: flowsim-session/1
  file: ../s.yaml
  shown: tiny
  edits:
    - scenario: tiny
      content: 9618631010b2fc89
      values:
        - { control: KD, anchor: KD, label: KD, of-set: true, value: 2 }
        - { control: offline, anchor: offline, label: Nodes always offline, value: 2 }
        - { control: delay, anchor: delay, label: Latency always added, value: 10ms }
      from: b+KI=0.2+KI=0.06
      from-keys: '{ constants: { KP: 1, KI: 0.06 } }'
      candidate: { name: candidate, constants: { KP: 1, KI: 0.06, KD: 2 } }
      pins:
        - { name: b+KI=0.2, constants: { KP: 1, KI: 0.2 } }
        - { name: b+KI=0.2+KI=0.06, constants: { KP: 1, KI: 0.06 } }
      confirmations: [ { seeds: 1001..1002, inputs: 2c989222d9e51a21 } ]
# Checksum of x-session: 45e784648fc8817e

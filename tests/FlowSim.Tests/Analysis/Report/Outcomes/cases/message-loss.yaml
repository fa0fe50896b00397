# opens: No outcome differs clearly
# shows: median-latency: ((9\.\d|10) s(; |$)){5}
# shows: details longest-time-to-seal: (1\d s(; |$)){5}
# never: publication delay
format: 2
scenarios:
  - name: message-loss
    question: "What happens as message loss rises from none to 20 percent?"
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    duration: 160s
    faults:
      - { loss: 1%, during: 0s.. }
    sweep: { faults.loss: [0%, 2%, 5%, 10%, 20%] }

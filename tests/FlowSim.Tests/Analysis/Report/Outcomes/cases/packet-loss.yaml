# opens: The epoch [^:]* at packet loss 20%
# says: Median finality latency was 2\.\d\d s at 20%, vs 2\.\d\d s at
# shows: median-latency: 2\.\d\d s; 2\.\d\d s; 
# never: about \d
format: 2
scenarios:
  - name: packet-loss
    question: What happens if 1, 5 or 20% of the packets are lost?
    profile: mainnet-2026
    nodes: { consensus: 12, collection: 0, execution: 0, verification: 0, access: 0 }
    faults: [ { packet-loss: 1%, during: 0s.. } ]
    duration: 4m
    seeds: 1..3
    sweep: { faults.packet-loss: [1%, 5%, 20%] }

# opens: The epoch was on course to end 23% early in 3 of 3 runs at target view time 1250ms
# says: Median time to seal was 12 s at 1250ms, vs \S+ s at 300ms
# shows: median-latency: 12 s; 9\.\d s; [67]\.\d s; [45]\.\d+ s$
# shows: median-finality: 3\.\d+ s; 2\.\d+ s; 1\.\d+ s; 0\.\d+ s$
# never: 800ms|500ms
format: 2
scenarios:
  - name: lower-view-times
    question: "What happens as cruise control's target view time is lowered from 1.25 s to 0.3 s?"
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 10, collection: 2, execution: 2, verification: 3, access: 1 }
    epoch: { views: 2000, target-view-time: 800ms }
    duration: 200s
    sweep: { epoch.target-view-time: [1250ms, 800ms, 500ms, 300ms] }

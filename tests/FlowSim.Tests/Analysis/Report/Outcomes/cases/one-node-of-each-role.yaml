# opens: Time to seal reached 8\d s with access-down, because access nodes were unavailable, vs 1\d s with execution-down
# says: [5-8]% of views were lost with consensus-down
# shows: longest-time-to-seal: 8\d s; 1\d s; [12]\d s$
# never: differ most|between
format: 2
scenarios:
  - name: one-node-of-each-role
    question: >-
      How does losing one access node differ from losing one execution node or one consensus node for the same
      minute?
    profile: mainnet-2026
    seeds: 1..3
    nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 2 }
    epoch: { views: 2000, target-view-time: 800ms }
    duration: 240s
    sets:
      - { name: access-down, faults: [ { crash: { role: access, count: 1 }, during: 60s..120s } ] }
      - { name: execution-down, faults: [ { crash: { role: execution, count: 1 }, during: 60s..120s } ] }
      - { name: consensus-down, faults: [ { crash: { role: consensus, count: 1 }, during: 60s..120s } ] }

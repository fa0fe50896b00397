# A drain that governance postpones or cancels, as docs/reference/runbooks.md says.
# A drain is of use only where every consensus node requires approvals, so they do here.
format: 2
scenarios:
  - name: postponed
    question: What does a postponed drain cost if operators resend the stop?
    profile: mainnet-2026
    nodes: &nodes { consensus: 4, collection: 1, execution: 5, verification: 5, access: 1 }
    pipeline: &service { switches: { ledger: service, required-construction-seal-approvals: 1 } }
    protocol: &postponed
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 250, version: 0.42.0 } }
        - { at: 60s, delete-boundary: 250 }
        - { at: 60s, version-boundary: { height: 400, version: 0.42.0 } }
    upgrade:
      strategy: { name: hcu }
      images: &images
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: fees, sensitivity: 1 } ] }
      releases: &releases [ { image: new, at: 0s } ]
      operators: &operators { swap-delay: 1m, downtime: 10s }
      drain: { window: 1m }
    seeds: 1..4
    duration: { time: 13m }
    sets: &sets [ { name: base } ]

  - name: postponed-restarted
    question: What if they restart the execution nodes instead?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *service
    protocol: *postponed
    upgrade:
      strategy: { name: hcu }
      images: *images
      releases: *releases
      operators: *operators
      drain: { window: 1m, restarts-on-change: 5 }
    seeds: 1..4
    duration: { time: 13m }
    sets: *sets

  - name: postponed-missed
    question: What if they all miss the change?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *service
    protocol: *postponed
    upgrade:
      strategy: { name: hcu }
      images: *images
      releases: *releases
      operators: *operators
      drain: { window: 1m, missed-changes: 5 }
    seeds: 1..4
    duration: { time: 13m }
    sets: *sets

  - name: cancelled
    question: What does a cancelled drain cost if operators resend the stop?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: &in-process { switches: { ledger: in-process, required-construction-seal-approvals: 1 } }
    protocol: &cancelled
      governance:
        - { at: 1s, freeze-period: 10 }
        - { at: 20s, version-boundary: { height: 1200, version: 0.42.0 } }
        - { at: 60s, delete-boundary: 1200 }
    upgrade:
      strategy: { name: hcu }
      images: *images
      releases: *releases
      operators: *operators
      drain: { window: 1m }
    seeds: 1..4
    duration: { time: 32m }
    sets: *sets

  - name: cancelled-restarted
    question: What if they restart the execution nodes instead?
    profile: mainnet-2026
    nodes: *nodes
    pipeline: *in-process
    protocol: *cancelled
    upgrade:
      strategy: { name: hcu }
      images: *images
      releases: *releases
      operators: *operators
      drain: { window: 1m, restarts-on-change: 5 }
    seeds: 1..4
    duration: { time: 45m }
    sets: *sets

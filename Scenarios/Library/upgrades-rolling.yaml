# Rolling upgrades, images that are wrongly labelled compatible, and the mainnet incident of 2026-02-23: one of five
# execution nodes ran the new image early, one verifier agreed with it, and consensus nodes exited on conflicting seals.
# Since 2026-02-26 a seal needs two receipts to count as a conflict (post-mortem on forum.flow.com). Expected:
#  - incident-*: before the fix, finalization halts within tens of views of the conflict, even without an incorrect
#    approval. After it, only the diverged execution node exits, on its check against the seals, and sealing continues.
#  - incident-every-chunk: a swapped node first catches up on sealed blocks. If every chunk is affected it diverges
#    there, and its later results descend from one that no other node has, so consensus never sees two seals. The
#    incident needs a node that is caught up at the first difference, so incident-before-fix runs the new image from the
#    start.
#  - rolling-*: with 10 % of the consensus weight offline, no quorum is lost. Views with an offline or lagging leader
#    still time out, and in some runs several in a row delay finalization and execution by a little over 10 s. With more
#    than a third offline, finalization stalls.
#  - mislabelled-*: the breaking patch of June 2024, rolled out to the execution nodes. The working group expects a
#    single-node fork, then a split fork, then a halt. Sealing halts; finalization halts only if two or more upgraded
#    nodes are caught up at the first difference, as in mislabelled-patch-half-way. That cannot happen in
#    mislabelled-every-chunk, where each node diverges on its first block.
#  - mislabelled-patch-gated: the canary diverges while catching up and exits, and the other nodes keep the old image.
# The bounds of incident-every-chunk and mislabelled-every-chunk, of all-executors-wrong in mislabelled-patch, and of
# the downtime in rolling-capped were set from simulation results. They are regression checks, not predictions.
#
# Scale: 7 to 20 consensus nodes, one cluster, 5 execution nodes; rollouts take a minute instead of days.
format: 2
scenarios:
  - name: incident-before-fix
    question: Does one execution node that upgrades early, with one verifier that agrees with it, halt the network?
    may-halt: true
    profile: mainnet-2025
    nodes: &incident { consensus: 10, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline:
      clusters: 1
      workload: { rate: 0.5 }
      switches: { ledger: service, fork-rule: pre-fix }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    upgrade: &early
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.02 } ] }
        - { name: older, version: 0.40.0, behaviours: [ { name: metering, sensitivity: 0.02 } ] }
      strategy: { name: rolling }
      initial:
        - { image: new, of: { nodes: [execution-004] } }
        - { image: older, of: { nodes: [verification-007] } }
      specified: [ { image: new, from-height: 100000 } ]
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: lone-execution-forks, min: 1 }
      - { metric: execution-forks, min: 1 }
      - { metric: finality-lost, min: 50 }
      - { metric: consensus-quorum-losses, min: 1 }
  - name: incident-after-fix
    question: Does it halt the network under the rule introduced after the incident?
    profile: mainnet-2025
    nodes: *incident
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    epoch: *epoch
    upgrade: *early
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: lone-execution-forks, min: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: diverged-executors, min: 1 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, max: 10 }
      - { metric: consensus-quorum-losses, max: 0 }
  - name: incident-every-chunk
    question: Does it halt the network before the fix if every chunk is affected?
    profile: mainnet-2025
    nodes: *incident
    pipeline:
      clusters: 1
      workload: { rate: 0.5 }
      switches: { ledger: service, fork-rule: pre-fix }
    epoch: *epoch
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
        - { name: older, version: 0.40.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: rolling }
      initial: [ { image: older, of: { nodes: [verification-007] } } ]
      specified: [ { image: new, from-height: 100000 } ]
      mistakes: [ { act: swap, of: { nodes: [execution-004] }, at: 20s, image: new } ]
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 160s }
    sets: [ { name: base } ]
    expect:
      - { metric: catch-up-forks, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: diverged-executors, min: 1 }
      - { metric: execution-forks, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: rolling-capped
    question: Does a compatible image cause downtime if at most 10 % of the consensus nodes are offline at a time?
    profile: mainnet-2025
    nodes: &twenty { consensus: 20, collection: 10, execution: 5, verification: 10, access: 5 }
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: &compatible [ { name: old, version: 0.41.0 }, { name: patch, version: 0.41.1 } ]
      strategy: { name: rolling }
      # Waiting for each node to catch up would take the rollouts past the end of the run.
      rollouts:
        - { image: patch, of: { role: consensus }, from: 10s, window: 60s, max-offline: 10%, wait-for: started }
        - { image: patch, of: { role: collection }, from: 10s, window: 60s, max-offline: 10%, wait-for: started }
        - { image: patch, of: { role: execution }, from: 10s, window: 60s, max-offline: 20%, wait-for: started }
        - { image: patch, of: { role: verification }, from: 10s, window: 60s, max-offline: 20%, wait-for: started }
        - { image: patch, of: { role: access }, from: 10s, window: 60s, max-offline: 20%, wait-for: started }
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 120s }
    sets: [ { name: base } ]
    expect:
      - { metric: restarts, min: 50, max: 50 }
      - { metric: finality-lost, max: 10 }
      - { metric: exposed-restarts, max: 0 }
      - { metric: outdated-stops, max: 0 }
      - { metric: consensus-quorum-losses, max: 0 }
      - { metric: cluster-quorum-losses, max: 0 }
      - { metric: execution-lost, max: 10 }
  - name: rolling-beyond-third
    question: Does it cause downtime if 40 % of the consensus nodes are offline together for 30 s?
    profile: mainnet-2025
    nodes: *twenty
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: *compatible
      strategy: { name: rolling }
      rollouts: [ { image: patch, of: { role: consensus, share: 40% }, from: 30s } ]
      operators: { downtime: 40s }
    seeds: 1..3
    duration: { time: 120s }
    sets: [ { name: base } ]
    expect:
      - { metric: restarts, min: 8, max: 8 }
      - { metric: consensus-quorum-losses, min: 1, max: 1 }
      - { metric: finality-lost, min: 20, max: 60 }
      - { metric: exposed-restarts, max: 0 }
  - name: mislabelled-patch
    question: What happens if a breaking image is labelled a patch and rolled out to the execution nodes?
    may-halt: true
    profile: mainnet-2025
    nodes: &patched { consensus: 7, collection: 4, execution: 5, verification: 10, access: 3 }
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: &mislabelled
        - { name: old, version: 0.41.0 }
        - { name: patch, version: 0.41.1, behaviours: [ { name: metering, sensitivity: 0.02 } ] }
      strategy: { name: rolling }
      specified: [ { image: patch, from-height: 100000 } ]
      rollouts: [ { image: patch, of: { role: execution }, from: 20s, window: 60s } ]
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 300s }
    sets: [ { name: base } ]
    expect:
      - { metric: sealing-lost, min: 30 }
      - { metric: all-executors-wrong, min: 1 }
      - { metric: wrong-approvals, max: 0 }
  - name: mislabelled-patch-half-way
    question: What happens if two of five nodes run the breaking patch and are caught up at the first difference?
    may-halt: true
    profile: mainnet-2025
    nodes: *patched
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: *mislabelled
      strategy: { name: rolling }
      specified: [ { image: patch, from-height: 100000 } ]
      initial: [ { image: patch, of: { nodes: [execution-002, execution-003] } } ]
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    expect:
      - { metric: split-execution-forks, min: 1 }
      - { metric: lone-execution-forks, max: 0 }
      - { metric: wrong-approvals, max: 0 }
      - { metric: execution-forks, min: 1 }
      - { metric: finality-lost, min: 50 }
      - { metric: consensus-quorum-losses, min: 1 }
  - name: mislabelled-patch-gated
    question: Does a canary that runs the breaking patch for two minutes protect the other nodes?
    profile: mainnet-2025
    nodes: *patched
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: *mislabelled
      strategy: { name: rolling }
      specified: [ { image: patch, from-height: 100000 } ]
      rollouts:
        - image: patch
          of: { role: execution }
          from: 20s
          window: 10s
          waves: [ { canaries: 1, soak: 100s }, { rest: true } ]
          gate: true
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: diverged-executors, min: 1 }
      - { metric: split-execution-forks, max: 0 }
      - { metric: execution-forks, max: 0 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, max: 10 }
  - name: mislabelled-every-chunk
    question: What happens if the breaking patch affects every chunk?
    may-halt: true
    profile: mainnet-2025
    nodes: *patched
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: patch, version: 0.41.1, behaviours: [ { name: metering, sensitivity: 1 } ] }
      strategy: { name: rolling }
      specified: [ { image: patch, from-height: 100000 } ]
      rollouts: [ { image: patch, of: { role: execution }, from: 20s, window: 100s } ]
      operators: { downtime: 5s }
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: catch-up-forks, min: 1 }
      - { metric: all-executors-wrong, min: 1 }
      - { metric: wrong-approvals, max: 0 }
      - { metric: sealing-lost, min: 30 }
      - { metric: finality-lost, max: 0 }

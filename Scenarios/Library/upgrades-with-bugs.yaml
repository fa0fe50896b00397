# Images with bugs: the most common causes in studies of failed upgrades, applied to Flow. Expected:
#  - slip-*: an image has both rule sets but computes one chunk in 50 incorrectly under the old rules. During the
#    rollout, both results get receipts and approvals, consensus nodes detect a fork, and finalization often halts. A
#    canary execution node is detected first, and the others keep the old image.
#  - wrong-for-all: every node runs the same faulty image. None disagrees, so incorrect results are sealed undetected.
#  - another-state-everywhere (Aptos, 2023-10-18): the image is non-deterministic. From the first affected chunk no two
#    execution nodes agree, so nothing is sealed, and there is no conflicting seal that could halt consensus.
#  - crash-on-a-chunk: all execution nodes on the image crash-loop on the same chunk. Execution stalls until they roll
#    back.
#  - unreadable-approvals: verification nodes send approvals in a format that consensus nodes cannot decode yet. Sealing
#    halts and finalization continues.
#  - verifiers-early-*: verification nodes that upgrade before the boundary reject correct chunks and never retry.
#    Sealing resumes only if they verify those again on the old image, and the blocks past the boundary on the new one.
#
# Scale: 7 consensus, 5 execution and 12 verification nodes; minutes instead of days, and operators react in seconds.
format: 2
scenarios:
  - name: slip-in-a-rollout
    question: What happens during the rollout of an image that computes one chunk in 50 incorrectly?
    profile: mainnet-2025
    nodes: &nodes { consensus: 7, collection: 4, execution: 5, verification: 12, access: 3 }
    pipeline: &pipeline { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
    processing: &fast { execute-block: 160ms }
    epoch: &epoch { views: 1000, target-view-time: 800ms }
    protocol: &by-version
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 20s, protocol-version: { version: 3, view: 245 } } ]
    upgrade:
      images: &slipping
        - { name: old, version: 0.41.0 }
        - name: new
          version: 0.42.0
          protocol-versions: [0, 3]
          behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ]
          bugs: [ { name: slip, chance: 0.02, protocol-version: 2 } ]
      strategy: { name: protocol-version }
      rollouts:
        - { image: new, of: { role: consensus }, from: 25s, window: 60s, max-offline: 15% }
        - { image: new, of: { role: execution }, from: 25s, window: 60s, max-offline: 34% }
        - { image: new, of: { role: verification }, from: 25s, window: 60s, max-offline: 34% }
      operators: &quick { downtime: 5s, swap-delay: 5s }
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: manifest-restarts, min: 1 }
      - { metric: exposed-restarts, max: 0 }
  - name: slip-found-by-a-canary
    question: Does a canary execution node that runs the faulty image for two minutes protect the others?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    processing: *fast
    epoch: *epoch
    protocol: *by-version
    upgrade:
      images: *slipping
      strategy: { name: protocol-version }
      rollouts:
        - { image: new, of: { role: consensus }, from: 25s, window: 60s, max-offline: 15% }
        - image: new
          of: { role: execution }
          from: 25s
          waves: [ { canaries: 1, soak: 120s }, { rest: true } ]
          gate: true
      operators: *quick
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: manifest-restarts, min: 1, max: 10 }
      - { metric: finality-lost, max: 5 }
      - { metric: split-execution-forks, max: 0 }
  - name: wrong-for-all
    question: Is an incorrect state detected if it is the same on all nodes?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade: { images: [ { name: only, version: 0.42.0, bugs: [ { name: slip, chance: 0.02 } ] } ] }
    seeds: 1..3
    duration: { time: 200s }
    sets: [ { name: base } ]
    expect:
      - { metric: unnoticed-wrong-seals, min: 1 }
      - { metric: finality-lost, max: 0 }
      - { metric: sealing-lost, max: 0 }
  - name: another-state-everywhere
    question: What happens if execution is non-deterministic on a few chunks?
    profile: mainnet-2025
    network: { broadcast: direct }   # the expectations hold for the blocks that these seeds then give
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images: [ { name: only, version: 0.42.0, bugs: [ { name: race, chance: 0.02, effect: random-result } ] } ]
    seeds: 1..3
    duration: { time: 240s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: sealing-lost, min: 50 }
      - { metric: execution-forks, max: 0 }
      - { metric: finality-lost, max: 0 }
  - name: crash-on-a-chunk
    question: How long does execution stall if the new image crashes on a chunk and all nodes roll back?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, bugs: [ { name: panic, chance: 0.02, effect: crash } ] }
      initial: [ { image: new, of: { role: execution } } ]
      recovery: [ { when: no-seal, for: 60s, diagnosis: 30s, steps: [ { act: install, image: old } ] } ]
      operators: *quick
    seeds: 1..3
    duration: { time: 400s }
    sets: [ { name: base } ]
    expect:
      - { metric: chunk-crashes, min: 5 }
      - { metric: noticed-incidents, min: 1, max: 1 }
      - { metric: execution-lost, min: 60, max: 150 }
      - { metric: finality-lost, max: 0 }
  - name: unreadable-approvals
    question: What happens if consensus nodes cannot decode the approvals of upgraded verification nodes?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    upgrade:
      images:
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.41.1, messages: [ { kind: approval, sends: 2 } ] }
      initial: [ { image: new, of: { role: verification } } ]
    seeds: 1..3
    duration: { time: 120s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: unreadable-messages, min: 100 }
      - { metric: sealing-lost, min: 90 }
      - { metric: finality-lost, max: 0 }
  - name: verifiers-early-repaired
    question: When does sealing resume if verification nodes upgrade 40 s early and operators intervene?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: &at-height
      staking-views: 900
      dkg-phase-views: 20
      safety-threshold: 20
      extension-views: 100
      governance: [ { at: 1s, freeze-period: 10 }, { at: 20s, version-boundary: { height: 120, version: 0.42.0 } } ]
    upgrade:
      images: &two
        - { name: old, version: 0.41.0 }
        - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.2 } ] }
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: &early [ { image: new, of: { role: verification }, from: 40s } ]
      operators: *quick
      recovery:
        - when: no-seal
          for: 60s
          diagnosis: 30s
          steps:
            - { act: install, image: old, of: { role: verification } }
            - { act: verify-again }
            - { act: install, image: new, of: { role: verification }, after: 90s }
            - { act: verify-again, after: 90s }
    seeds: 1..3
    duration: { time: 500s }
    sets: [ { name: base } ]
    expect:
      - { metric: noticed-incidents, min: 1, max: 1 }
      - { metric: sealing-lost, min: 60, max: 300 }
      - { metric: finality-lost, max: 0 }
  - name: verifiers-early-for-good
    question: Does sealing resume if verification nodes upgrade 40 s early and nobody intervenes?
    profile: mainnet-2025
    nodes: *nodes
    pipeline: *pipeline
    epoch: *epoch
    protocol: *at-height
    upgrade:
      images: *two
      strategy: { name: hcu }
      releases: [ { image: new, at: 0s } ]
      rollouts: *early
      operators: *quick
    seeds: 1..3
    duration: { time: 500s }
    sets: [ { name: base } ]
    may-halt: true
    expect:
      - { metric: sealing-lost, min: 350 }
      - { metric: finality-lost, max: 0 }

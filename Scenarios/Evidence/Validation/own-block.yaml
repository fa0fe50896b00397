# On a devnet with seven nodes in August 2024, views were notably shorter than the controllers' target, because a leader
# of consecutive views observed its own block at construction (cruisectl/README.md; flow-go pull requests 6379 and
# 6392). The size of that effect is not published. Compare mean-view-time with target-view-duration within each set. In
# the model, views are 9.9 ± 0.3 % shorter than the target with observation at construction, and 2.3 % longer with
# observation at publication, as in current flow-go (n=20).
format: 2
scenarios:
  - name: own-block
    question: How much shorter than their target are the views of seven nodes if own blocks are observed too early?
    profile: mainnet-2024
    nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
    network: { placement: { us-east-1: 1, us-east-2: 0, us-west-1: 0, us-west-2: 0, ca-central-1: 0, eu-west-1: 0,
      eu-central-1: 0, eu-north-1: 0, ap-northeast-1: 0, ap-southeast-1: 0, sa-east-1: 0 } }
    epoch: { views: 2000, target-view-time: 800ms }
    seeds: 1..20
    duration: { epochs: 1 }
    warmup-views: 100
    sets:
      - name: at-publication
      - name: at-construction
        constants: { observe-own-block: at-construction }
      - name: at-construction-ki-006
        constants: { observe-own-block: at-construction, KI: 0.06 }

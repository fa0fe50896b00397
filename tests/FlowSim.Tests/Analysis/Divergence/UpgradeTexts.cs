namespace FlowSim.Tests.Divergence;

/// <summary>Scenario files with known divergence, and their results.</summary>
internal static class UpgradeTexts
{
    /// <summary>One execution node is restored from before height 80 with the new image, and then crash-loops.
    /// </summary>
    public const string Restored = """
        format: 2
        scenarios:
          - name: tiny
            question: Who diverges after a restore?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 3, execution: 4, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.1 }, switches: { ledger: service } }
            processing: { load-state: 8s }
            epoch: { views: 4000, target-view-time: 800ms }
            protocol:
              staking-views: 3900
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
              governance:
                - { at: 1s, freeze-period: 10 }
                - { at: 20s, version-boundary: { height: 100, version: 0.42.0 } }
            upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
              strategy: { name: hcu, verifiers: like-execution }
              releases: [ { image: new, at: 0s } ]
              mistakes: [ { act: restore-backup, of: { nodes: [execution-003] }, at: 110s, backup: 40s, image: new } ]
              operators: { downtime: 5s, swap-delay: 5s }
            seeds: 1..2
            duration: { time: 220s }
        """;

    /// <summary>Three waves across an epoch switchover under three strategies, with restarts, joiners and restores.
    /// </summary>
    public const string Staged = """
        format: 2
        scenarios:
          - name: tiny
            question: How often do nodes diverge?
            profile: mainnet-2025
            nodes: { consensus: 10, collection: 6, execution: 8, verification: 12, access: 4 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            processing: { load-state: 8s }
            epoch: { views: 400, target-view-time: 800ms }
            protocol:
              staking-views: 150
              dkg-phase-views: 40
              safety-threshold: 30
              extension-views: 100
              members:
                - { of: { role: consensus, count: 1 }, joins: 1 }
                - { of: { role: collection, count: 1 }, joins: 1 }
                - { of: { role: execution, count: 1 }, joins: 1 }
                - { of: { role: verification, count: 2 }, joins: 1 }
                - { of: { role: access, count: 1 }, joins: 1 }
            upgrade:
              images:
                - &old { name: old, version: 0.41.0, protocol-versions: [0, 2] }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 0.01 } ] }
              rollouts:
                - { image: new, from: 240s, window: 40s, max-offline: 25%,
                    waves: &waves [ { share: 25%, soak: 20s }, { share: 40%, soak: 20s }, { rest: true } ] }
              mistakes:
                - { act: restore-backup, of: { role: execution, count: 1 }, at: 520s, backup: 350s, image: new }
                - { act: restore-backup, of: { role: verification, count: 1 }, at: 520s, backup: 350s, image: new }
              operators: { downtime: 10s, swap-delay: 20s, execution-crash-every: 30m, verification-crash-every: 30m,
                consensus-crash-every: 30m, collection-crash-every: 30m, access-crash-every: 30m }
            seeds: 1..3
            duration: { time: 620s }
            grid:
              strategies:
                - name: hcu
                  protocol:
                    governance:
                      - { at: 1s, freeze-period: 10 }
                      - { at: 20s, version-boundary: { height: 540, version: 0.42.0 } }
                  upgrade:
                    strategy: { name: hcu, verifiers: like-execution }
                    releases: [ { image: new, at: 0s } ]
                    rollouts:
                      - { image: new, of: { role: consensus }, from: 240s, window: 40s, max-offline: 25%,
                          waves: *waves }
                      - { image: new, of: { role: collection }, from: 240s, window: 40s, max-offline: 25%,
                          waves: *waves }
                      - { image: new, of: { role: access }, from: 240s, window: 40s, max-offline: 25%, waves: *waves }
                - name: protocol-version
                  protocol: { governance: [ { at: 20s, protocol-version: { version: 3, view: 540 } } ] }
                  upgrade:
                    strategy: { name: protocol-version }
                    releases: [ { image: new, at: 0s } ]
                    images:
                      - *old
                      - { name: new, version: 0.42.0, protocol-versions: [0, 3],
                          behaviours: [ { name: metering, sensitivity: 0.01, protocol-version: 3 } ] }
                - name: rolling
                  upgrade: { strategy: { name: rolling }, specified: [ { image: new, from-height: 540 } ] }
        """;

    /// <summary><see cref="Staged"/> with fewer nodes.</summary>
    public static string SmallStaged { get; } = Staged.But(
        ("consensus: 10, collection: 6, execution: 8, verification: 12, access: 4",
            "consensus: 5, collection: 4, execution: 8, verification: 5, access: 4"));

    /// <summary>A text with parts replaced, each of which it must have.</summary>
    public static string But(this string text, params (string Old, string New)[] changes) =>
        changes.Aggregate(text, (before, change) => before.Contains(change.Old)
            ? before.Replace(change.Old, change.New)
            : throw new ArgumentException($"the text lacks '{change.Old}'", nameof(changes)));

    /// <summary>Simulates a file's runs in memory, or those of one strategy, and evaluates them.</summary>
    public static (DivergenceResult Result, Measurement[] Runs) Simulated(string text, string strategy = "")
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(ScenarioFile.Of("s.yaml", text));
        (PlannedRun Run, RunRecord Record)[] runs = [.. plan
            .Where(run => run.Set.Name.StartsWith(strategy, StringComparison.Ordinal)).Select(run =>
            {
                RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
                return (run, RunRecord.Of(run, Simulation.Run(run.Spec, [observer]), observer));
            })];
        return (DivergenceEvaluation.Evaluate(plan, RunCompletion.TakeAsGiven(runs))!,
            [.. runs.Select(run => run.Record.Measurement)]);
    }

    /// <summary>Every rate of a result, as a line each.</summary>
    public static string[] Rates(this DivergenceResult result) =>
    [
        .. from arm in result.Arms
           from role in arm.Roles
           from kind in role.Kinds
           where kind.Diverged.Total > 0
           select FormattableString.Invariant(
               $"{arm.Name} {role.Role} {kind.Kind} {kind.Diverged.Events}/{kind.Diverged.Total}"),
    ];
}

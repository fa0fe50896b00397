using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>An upgrade of 14 nodes as a user writes it: 4 consensus, 2 collection, 3 execution, 3 verification and 2
/// access nodes, at 1.25 views a second.</summary>
internal static class SmallUpgrade
{
    /// <summary>New rules that change every chunk.</summary>
    public const string Metering = "behaviours: [ { name: metering, sensitivity: 1 } ]";

    public const string Old = "{ name: old, version: 0.41.0 }";

    /// <summary>The scenario.</summary>
    /// <param name="governance">The entries of that list.</param>
    /// <param name="upgrade">The keys of that section.</param>
    /// <param name="seconds">How long it runs.</param>
    /// <param name="seed">Its only seed.</param>
    public static string Text(string governance, string upgrade, int seconds = 150, ulong seed = 1) =>
        FormattableString.Invariant($$"""
        format: 2
        scenarios:
          - name: tiny
            question: Who diverges?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 2000, target-view-time: 800ms }
            protocol: { staking-views: 1800, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100,
              governance: [ {{governance}} ] }
            upgrade: { {{upgrade}} }
            seeds: [{{seed}}]
            duration: { time: {{seconds}}s }
        """);

    public static PlannedRun Planned(string text) => Plan.Of(Written.Load(text)).Single();

    public static Measurement Measured(string text, params IProbe[] probes)
    {
        PlannedRun run = Planned(text);
        RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return metrics.Measure(Simulation.Run(run.Spec, [metrics, .. probes]));
    }

    public static string Notes(string text) => string.Join('\n', PlanNotes.Describe(Plan.Of(Written.Load(text))));
}

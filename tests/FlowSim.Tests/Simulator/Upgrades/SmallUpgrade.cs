using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>A network of twelve nodes with an upgrade, written as a scenario and run with all invariant checks.
/// </summary>
internal static class SmallUpgrade
{
    /// <param name="upgrade">The keys of <c>upgrade</c>.</param>
    /// <param name="seconds">The duration.</param>
    /// <param name="more">More keys of the scenario, one per entry.</param>
    public static string Text(string upgrade, int seconds, params string[] more) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            upgrade: { {{upgrade.ReplaceLineEndings(" ")}} }
            seeds: 1..1
            duration: { time: {{seconds.ToString(CultureInfo.InvariantCulture)}}s }
            sets: [ { name: base } ]
            {{string.Join("\n    ", more)}}
        """;

    public static PlannedRun Planned(string text) => Plan.Of(Written.Load(text))[0];

    public static (Measurement Measured, List<TraceEvent> Trace) Run(PlannedRun run)
    {
        List<TraceEvent> trace = [];
        RunRecord record = RunWork.Simulate(run, [new Listener(trace.Add), .. OracleCatalogue.All(run.Spec)],
            TestHooks.Default, default);
        return (record.Measurement, trace);
    }

    public static int IndexOf(this PlannedRun run, string node) =>
        run.Spec.Nodes.Index().Single(entry => entry.Item.Name == node).Index;
}

using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>The cost of one run of an upgrade study at mainnet size (upgrade-run.yaml).</summary>
internal static class UpgradeBench
{
    private const string SmallNetwork = """
            nodes: { consensus: 10, collection: 12, execution: 4, verification: 10, access: 10 }
        """;

    public static BenchTable Measure(int repeats, bool isSmall, CancellationToken cancel)
    {
        RunSpec[] specs = [.. Specs(isSmall).Take(repeats)];
        RunCost[] runs = [.. specs.Select(spec => MeasuredRun.Measure(spec, checksInvariants: true, cancel))];
        return new BenchTable("upgrade", "A staged upgrade across an epoch switchover, all five roles, checks on",
            [
                "nodes", "simulated s", "blocks", "messages/block", "CPU-s", "1000 messages/CPU-s", "peak heap MB",
                "peak RSS MB",
            ],
            [
                [
                    specs[0].Nodes.Count, SpreadOf(run => run.SimulatedSeconds), SpreadOf(run => run.FinalizedBlocks),
                    SpreadOf(run => (double)run.Messages / run.FinalizedBlocks), SpreadOf(run => run.CpuSeconds),
                    SpreadOf(run => run.MessagesPerSecond / 1e3), SpreadOf(run => run.Memory.ManagedPeak / 1e6),
                    SpreadOf(run => run.Memory.ResidentPeak / 1e6),
                ],
            ], []);

        Spread SpreadOf(Func<RunCost, double> value) => Spread.Of(runs.Select(value));
    }

    /// <summary>The benchmark's runs, one per seed.</summary>
    /// <param name="isSmall">Whether a small network replaces mainnet's, for a smoke test.</param>
    public static IEnumerable<RunSpec> Specs(bool isSmall)
    {
        using StreamReader file = new(typeof(UpgradeBench).Assembly.GetManifestResourceStream("upgrade-run.yaml")!);
        string text = file.ReadToEnd() + (isSmall ? SmallNetwork : "");
        return Plan.Of(ScenarioFile.Of("bench", text)).Select(run => run.Spec);
    }
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>What became of a node after it went offline, was restored or joined in one run, as result.json has it.
/// Times are in real seconds, also under time compression, and null for what did not happen.</summary>
/// <param name="CatchUpSeconds">The time from its return until it caught up. Null under time compression, with which a
/// node misses fewer blocks.</param>
/// <param name="SwitchSeconds">When it became a member, or ceased to be one.</param>
internal sealed record NodeFateResult(ulong Seed, string Node, Role Role, FateKind Kind, FateEnding Ending,
    bool IsRandom, double? BackSeconds, double? CatchUpSeconds, double? DivergedSeconds, double? SwitchSeconds)
{
    internal RunKey Run { get; private init; }

    internal bool IsCompressed { get; private init; }

    /// <summary>The fates in a set's runs that did not fork; null unless every run stored its fates.</summary>
    public static IReadOnlyList<NodeFateResult>? FindAll(IReadOnlyList<Measurement> runs) =>
        runs.Any(run => run.Health?.NodeFates is null) ? null
            : [.. runs.Where(run => run.ForkedSince is null).SelectMany(FindAll)];

    /// <summary>The longest time to catch up in a set's runs; null if no node came back.</summary>
    public static SampleValue? MeasureCatchUp(ScopedRuns sample)
    {
        string metric = FateObserver.CatchUpTime.Name;
        SampleValue? longest = SampleValue.WorstOf(OutcomeValue.CatchUp,
            sample.Runs.Where(run => run.ForkedSince is null), run => run.Find(metric), "s", metric);
        return longest is { Value: 0, Bound: CensoringKind.AtLeast } ? null : longest;
    }

    private static IEnumerable<NodeFateResult> FindAll(Measurement run) =>
        from fate in run.Health!.NodeFates!
        let isCompressed = run.Clock is not null
        // A fate has an end time only if the node caught up or diverged.
        let divergedAt = fate.CatchUp is null ? fate.EndedAt : null
        select new NodeFateResult(run.Key.Seed, fate.Node, fate.Role, fate.Kind, fate.Ending, fate.IsRandom,
            RealSeconds(run, fate.BackAt), isCompressed ? null : fate.CatchUp?.TotalSeconds,
            RealSeconds(run, divergedAt), RealSeconds(run, fate.SwitchedAt))
        { Run = run.Key, IsCompressed = isCompressed };

    private static double? RealSeconds(Measurement run, SimTime? simulated) =>
        simulated is { } at ? RunClock.RealTime(run, at).TotalSeconds : null;
}

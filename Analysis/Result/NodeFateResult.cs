using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>What became of a node after it went offline, was restored or joined in one run, as result.json has it.
/// Times are in real seconds, also under time compression, and null for what did not happen.</summary>
/// <param name="CatchUpSeconds">The time from its return until it caught up. Null under time compression, with which a
/// node misses fewer blocks.</param>
/// <param name="SwitchSeconds">When it became a member, or ceased to be one.</param>
internal sealed record NodeFateResult(ulong Seed, string Node, Role Role, FateKind Kind, FateEnding Ending,
    bool IsRandom, double? BackSeconds, double? CatchUpSeconds, double? DivergedSeconds, double? SwitchSeconds)
{
    public static IEnumerable<NodeFateResult> FindAll(Measurement run) =>
        from fate in run.Health?.NodeFates ?? []
        // A fate has an end time only if the node caught up or diverged.
        let divergedAt = fate.CatchUp is null ? fate.EndedAt : null
        let isCompressed = run.Clock is not null
        select new NodeFateResult(run.Key.Seed, fate.Node, fate.Role, fate.Kind, fate.Ending, fate.IsRandom,
            RealSeconds(run, fate.BackAt), isCompressed ? null
                : fate.CatchUp?.TotalSeconds, RealSeconds(run, divergedAt),
            RealSeconds(run, fate.SwitchedAt));

    private static double? RealSeconds(Measurement run, SimTime? simulated) =>
        simulated is { } at ? RunClock.RealTime(run, at).TotalSeconds : null;
}

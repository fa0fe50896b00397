using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>Orders runs by how badly they went.</summary>
internal static class RunGravity
{
    /// <summary>A sort key, greatest for the worst run. A halt is worse the longer it is; diverged nodes are worse
    /// than a pause.</summary>
    public static (bool Forked, int Harms, SimDuration Halt, int Nodes, SimDuration Pause) Of(Measurement run) => (
        run.ForkedSince is not null,
        Harm.All.Aggregate(0, (bits, harm) => 2 * bits + (harm.IsIn(run) ? 1 : 0)),
        (Harm.Halt.IsIn(run) ? Disruption.BehindHalt(run)?.Held : null) ?? default,
        run.Divergence?.Cases.Count(one => one.Divergence is not null || one.IsStuck) ?? 0,
        run.Disruptions?.MaxBy(one => one.Held)?.Held ?? default);

    /// <summary>The gravest thing that a run does, such as "halts"; null if it has no harm and no diverged node.
    /// </summary>
    public static string? Label(Measurement run) => run.ForkedSince is not null ? "forks"
        : Harm.Of(run).FirstOrDefault()?.Verb ?? (run.Divergence?.DivergedNodes > 0 ? "has diverged nodes" : null);
}

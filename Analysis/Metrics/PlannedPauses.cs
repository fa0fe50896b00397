using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Metrics;

/// <summary>Knows when an upgrade pauses the network by plan, and for how long: at an HCU's height, and in a spork.
/// </summary>
/// <remarks>The plan allows for the 90th percentile of each delay, as operators do, and for no absent operator.
/// </remarks>
internal sealed class PlannedPauses(RunSpec spec, OfflineNodes offline)
{
    private readonly List<Pause> pauses = [];

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.StoppedAtBoundary stop:
                Stopped(node, stop.Boundary, at);
                break;
            case Notice.OutsideVersionRange { IsTooNew: false } stop:
                Stopped(node, stop.InForce.Height, at);
                break;
            case Notice.Draining { Step: DrainStep.Stopped } drain:
                Stopped(node, drain.Boundary, at);
                break;
            case Notice.Sporked when spec.Upgrade!.Strategy.Spork is { } spork && spork.At == at:
                pauses.Add(new Pause(at, null, spork.Preparation));
                break;
        }
    }

    /// <summary>The budget of the pause that a stall belongs to; null for none.</summary>
    public PauseBudget? Of(Stall stall) => (
        from pause in pauses
        where stall.Of is not Progression.Collection
            && (pause.Boundary is null || stall.Of is not Progression.Finalization)
        let budget = BudgetOf(pause)
        where stall.Overlaps(new Outage(pause.At, pause.At + budget.Length))
        select (PauseBudget?)budget).FirstOrDefault();

    /// <summary>How much of a period was a planned pause.</summary>
    public SimDuration Within(SimTime from, SimTime until) => pauses.Aggregate(SimDuration.Zero, (sum, pause) => sum
        + SimDuration.Max(SimDuration.Zero,
            SimTime.Min(until, pause.At + BudgetOf(pause).Length) - SimTime.Max(from, pause.At)));

    /// <summary>Only the first stop at a height is planned. A node that returns with its old image stops there again.
    /// </summary>
    private void Stopped(int node, Height boundary, SimTime at)
    {
        if (spec.Upgrade!.Strategy is not HeightCoordinatedUpgrade || spec.Nodes[node].Role is not Role.Execution
            || pauses.Exists(pause => pause.Boundary == boundary)) return;
        pauses.Add(new Pause(at, boundary, spec.Upgrade.Drain is { } drain ? drain.Window + drain.Grace : default));
    }

    private PauseBudget BudgetOf(Pause pause)
    {
        const ulong Usual = Reactions.NineInTen;
        OperatorSpec operators = spec.Upgrade!.Operators;
        OfflinePeriod[] stops = [.. offline.All.Where(one => one.From >= pause.At && one.Cause is StopCause.Outdated
            && spec.Nodes[one.Node].Role is Role.Execution).DistinctBy(one => one.Node)];
        // Nodes whose image is on disk already only restart.
        bool isStaged = pause.Boundary is not null && stops.Length > 0
            && stops.All(one => OfflineNodes.KindOf(one) is WaitKind.Downtime);
        SimDuration rest = pause.Lead + spec.Upgrade.StartUpAt(Usual) + offline.Loading(Usual)
            + new SimDuration(RoleDowntime.Of(Role.Execution, operators.Migrations)?.Value(Usual) ?? 0);
        (WaitKind kind, Quantiles wait) = isStaged ? (WaitKind.Downtime, operators.DowntimeOf(Role.Execution))
            : (WaitKind.SwapDelay, operators.SwapDelay);
        return new PauseBudget(kind, new SimDuration(wait.Value(Usual)), rest);
    }

    /// <summary>The beginning of a planned pause.</summary>
    /// <param name="Boundary">The height of an HCU; null for a spork.</param>
    /// <param name="Lead">What precedes the swap: a drain's window, or a spork's preparation.</param>
    private sealed record Pause(SimTime At, Height? Boundary, SimDuration Lead);
}

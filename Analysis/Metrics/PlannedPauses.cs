using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records when an upgrade pauses the network as planned, and how long that may take: at an HCU's height, in a
/// spork, and where a user's procedure declares it.</summary>
/// <remarks>A stage's budget lasts until the nodes that it needs are due back. It allows for the 90th percentile of
/// each delay, as operators do, but not for a late operator. In a drain, execution nodes wait at the HCU's height while
/// the verification nodes upgrade.</remarks>
internal sealed class PlannedPauses(RunSpec spec, OfflineNodes offline)
{
    private readonly List<Pause> pauses = [];

    /// <summary>Where a drain is to stop; null once it is cancelled. A stop elsewhere is not planned.</summary>
    private Height? drainHeight = spec.Upgrade?.Drain?.Boundary.Height;

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.StoppedAtBoundary stop:
                RecordStopAtBoundary(node, stop.Boundary, at);
                break;
            case Notice.OutsideVersionRange { IsTooNew: false } stop:
                RecordStopAtBoundary(node, stop.InForce.Height, at);
                break;
            case Notice.Draining { Step: DrainStep.Moved or DrainStep.Cancelled } change:
                drainHeight = change.Step is DrainStep.Moved ? change.Boundary : null;
                break;
            case Notice.Draining { Step: DrainStep.Stopped } drain when drain.Boundary == drainHeight:
                RecordStopAtBoundary(node, drain.Boundary, at);
                break;
            case Notice.PausePlanned declared:
                pauses.Add(new Pause(at, Boundary: null, declared.Role, declared.Length) { IsDeclared = true });
                break;
            case Notice.Sporked when spec.Upgrade!.Strategy.Spork is { } spork && spork.At == at:
                pauses.AddRange(spec.Nodes.Select(member => member.Role).Distinct()
                    .Select(role => new Pause(at, Boundary: null, role, spork.Preparation)));
                break;
        }
    }

    /// <summary>The planned time from a stall's start until the last role that its stage needs is due back; null if it
    /// lies in no pause. A procedure's declaration takes precedence.</summary>
    public PauseBudget? Find(Stall stall)
    {
        List<Pause> within = pauses.FindAll(pause => pause.HoldsUp(stall.Stage) && stall.Overlaps(PeriodOf(pause)));
        if (within.Exists(pause => pause.IsDeclared)) within.RemoveAll(pause => !pause.IsDeclared);
        if (within is []) return null;
        PauseBudget longest = within.Select(BudgetOf).MaxBy(budget => budget.Length);
        return longest with { FixedPart = TimeWithin(within, stall.From!.Value, SimTime.Never) - longest.Wait };
    }

    /// <summary>How much of a period was a planned pause.</summary>
    public SimDuration PausedTimeWithin(SimTime from, SimTime until) => TimeWithin(pauses, from, until);

    private SimDuration TimeWithin(List<Pause> selected, SimTime from, SimTime until)
    {
        SimDuration paused = SimDuration.Zero;
        foreach (Outage period in Outage.Union(selected.Select(PeriodOf)))
        {
            SimDuration overlap = SimTime.Min(until, period.Until!.Value) - SimTime.Max(from, period.From);
            paused += SimDuration.Max(SimDuration.Zero, overlap);
        }

        return paused;
    }

    private Outage PeriodOf(Pause pause) => new(pause.At, pause.At + BudgetOf(pause).Length);

    /// <summary>Records a pause at an HCU's height. Only a role's first stop there is planned, as a node that returns
    /// with its old image stops again.</summary>
    private void RecordStopAtBoundary(int node, Height boundary, SimTime at)
    {
        Role role = spec.Nodes[node].Role;
        if (spec.Upgrade!.Strategy is not HeightCoordinatedUpgrade || role is not (Role.Execution or Role.Verification)
            || pauses.Exists(pause => pause.Boundary == boundary && pause.Role == role)) return;
        pauses.Add(new Pause(at, boundary, role, spec.Upgrade.Drain?.Window ?? SimDuration.Zero));
        if (spec.Upgrade.Drain is { } drain && role is Role.Execution)
            pauses.Add(new Pause(at, boundary, Role.Verification, drain.Window) { IsRestart = true });
    }

    private PauseBudget BudgetOf(Pause pause)
    {
        const ulong Percentile90 = OperatorDelays.P90Draw;
        if (pause.IsDeclared) return new PauseBudget(WaitKind.Downtime, Wait: SimDuration.Zero, FixedPart: pause.Lead);
        OperatorSpec operators = spec.Upgrade!.Operators;
        OfflinePeriod[] stops = [.. offline.All.Where(period => period.From >= pause.At
            && period.Cause is StopCause.Outdated
            && spec.Nodes[period.Node].Role == pause.Role).DistinctBy(period => period.Node)];
        // Nodes whose image is on disk already only restart.
        bool isStaged = pause.IsRestart || (pause.Boundary is not null && stops.Length > 0
            && stops.All(period => OfflineNodes.KindOf(period) is WaitKind.Downtime));
        SimDuration otherDelays = pause.Lead + spec.Upgrade.StartUpAt(Percentile90)
            + (pause.Role is Role.Execution ? offline.LoadTime(Percentile90) : SimDuration.Zero)
            + new SimDuration(RoleDowntime.Find(pause.Role, operators.Migrations)?.Value(Percentile90) ?? 0);
        (WaitKind kind, Quantiles waitDistribution) = isStaged ? (WaitKind.Downtime, operators.DowntimeOf(pause.Role))
            : (WaitKind.SwapDelay, operators.SwapDelay);
        return new PauseBudget(kind, new SimDuration(waitDistribution.Value(Percentile90)), otherDelays);
    }

    /// <summary>The beginning of a planned pause.</summary>
    /// <param name="Boundary">The height of an HCU; null for a spork or a declared pause.</param>
    /// <param name="Role">The role that stops.</param>
    /// <param name="Lead">What precedes the swap: a drain's window, or a spork's preparation.</param>
    private sealed record Pause(SimTime At, Height? Boundary, Role Role, SimDuration Lead)
    {
        /// <summary>Whether a procedure declared it. Its lead is then its whole length.</summary>
        public bool IsDeclared { get; init; }

        /// <summary>Whether operators restart the nodes with the new image, as a drain's verifiers.</summary>
        public bool IsRestart { get; init; }

        /// <summary>Whether a stage needs the role. No block includes a collection without consensus.</summary>
        public bool HoldsUp(StalledStage stage) => Role switch
        {
            Role.Consensus => true,
            Role.Collection or Role.Access => stage is StalledStage.Collection,
            Role.Execution => stage is StalledStage.Execution or StalledStage.Sealing,
            _ => stage is StalledStage.Sealing,
        };
    }
}

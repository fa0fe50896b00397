using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>
/// Predicts how many execution nodes diverge or get stuck under one strategy and seed, from the order of each node's
/// events. Each ordering is simulated on first use. Not thread-safe.
/// </summary>
internal sealed class LostNodes
{
    private readonly OrderingArm arm;
    private readonly SimTime announcement;
    private readonly bool[] isLost;
    private readonly bool?[] known = new bool?[Enum.GetValues<OrderingEvent>().Length * 18];

    /// <summary>Prepares predictions for one study arm.</summary>
    /// <param name="run">Any run of the arm.</param>
    /// <param name="arm">The upgrade mechanism, which determines the outcome of each order of events.</param>
    public LostNodes(PlannedRun run, OrderingArm arm)
    {
        (this.arm, Starts, isLost) = (arm, new ExpectedStarts(run), new bool[run.Spec.Nodes.Count]);
        announcement = AnnouncementOf(run);
    }

    public ExpectedStarts Starts { get; }

    /// <summary>When governance announces the upgrade; the start of the run if it does not.</summary>
    public static SimTime AnnouncementOf(PlannedRun run) =>
        run.Met.Protocol!.Governance.Select(act => act.Time).DefaultIfEmpty(SimTime.Zero).Max();

    public static OrderingEvent EventOf(CaseKind kind) => kind switch
    {
        CaseKind.Upgrade => OrderingEvent.Upgrade,
        CaseKind.Restart => OrderingEvent.Restart,
        CaseKind.Restore => OrderingEvent.Restore,
        CaseKind.Copy => OrderingEvent.Copy,
        CaseKind.Join => OrderingEvent.Join,
        CaseKind.OldVersion or CaseKind.FirstStart => OrderingEvent.None,
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    public int Under(ulong seed)
    {
        Array.Clear(isLost);
        int count = 0;
        foreach (ExpectedStart start in Starts.Under(seed))
        {
            if (isLost[start.Node] || !Loses(start)) continue;
            isLost[start.Node] = true;
            count++;
        }

        return count;
    }

    /// <summary>Whether a node diverges or gets stuck after this start. Cached per order of events.</summary>
    private bool Loses(ExpectedStart start)
    {
        OrderingEvent what = EventOf(start.Kind);
        int kind = (((int)what * 3 + PeriodOf(start.At)) * 3 + PeriodOf(start.State)) * 2 + (start.IsImageNew ? 1 : 0);
        return known[kind] ??= OrderingOutcomes.Of(arm, Ordering.Of(
            Role.Execution, what, start.At, start.IsImageNew, start.State, announcement, Starts.Activation))
            is OrderingOutcome.Diverges or OrderingOutcome.Stuck;
    }

    private int PeriodOf(SimTime time) => (int)Ordering.PeriodOf(time, announcement, Starts.Activation);
}

using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures whether users' upgrade procedures finish within their allowed time, and upgrade all their
/// nodes.</summary>
internal sealed class ProcedureObserver : IMeter
{
    public static readonly MetricDefinition Overrun = new("procedure-overrun", "s",
        "How long a [procedure](../try-your-own-rule.md#write-an-upgrade-procedure) worked beyond the time that "
        + "`within` allows, up to the end of the run.", Criterion.NoneIsBest, CensoringPolicy.Nothing, 2)
    { IsHiddenIfUnmeasured = true, Label = "overrun of the procedure" };

    public static readonly MetricDefinition NodesLeftBehind = new("nodes-left-by-procedure", "nodes",
        "Nodes that a procedure rolled back, or had not upgraded when it ended.",
        Criterion.NoneIsBest, CensoringPolicy.Nothing, 2)
    { IsHiddenIfUnmeasured = true, Label = "nodes left on old software" };

    public static readonly MeterKind Kind = new([Overrun, NodesLeftBehind], (_, _) => new ProcedureObserver())
    { Needs = new("a 'procedure'", spec => spec.Upgrade?.Procedures.Any() is true), NeededFrequentNotices = [] };

    /// <summary>Since when each rollout's procedure has been overdue, as long as it has not ended.</summary>
    private readonly SortedList<int, SimTime> overdueSince = [];

    private SimDuration longestEndedOverrun;
    private int nodesLeftBehind;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.ProcedureReached { Stage: ProcedureStage.Overran } reached:
                overdueSince[reached.Rollout] = entry.At;
                break;
            case Notice.ProcedureReached reached when overdueSince.Remove(reached.Rollout, out SimTime since):
                longestEndedOverrun = SimDuration.Max(longestEndedOverrun, entry.At - since);
                break;
            case Notice.Skipped { Reason: SkipReason.Left }:
                nodesLeftBehind++;
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        sheet.Put(Overrun, overdueSince.Values.Select(since => end - since).Append(longestEndedOverrun)
            .Max().TotalSeconds);
        sheet.Put(NodesLeftBehind, nodesLeftBehind);
    }
}

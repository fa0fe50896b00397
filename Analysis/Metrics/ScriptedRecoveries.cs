using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts the stalls that a scenario's own recovery steps repaired.</summary>
/// <param name="alertAfter">The shortest stall that raises an alert.</param>
internal sealed class ScriptedRecoveries(SimDuration alertAfter) : IMeter
{
    public static readonly MetricDefinition Count = new("scripted-recoveries", "outages",
        "Sealing stalls that raised an alert, and in which a step listed under `recovery` repaired a node.",
        Criterion.NoneIsBest, CensoringPolicy.Nothing, 2)
    { IsHiddenIfUnmeasured = true, Label = "scripted recoveries" };

    public static readonly MeterKind Kind =
        new([Count], (spec, _) => new ScriptedRecoveries(spec.Upgrade!.Recoveries.Min(plan => plan.For)))
        {
            Needs = new Requirement("steps under 'recovery'", spec => spec.Upgrade?.Recoveries.Count > 0),
            NeededFrequentNotices = [typeof(Notice.Finalized)],
        };

    private readonly StageGaps sealing = new();
    private readonly List<SimTime> repairTimes = [];

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Mended) repairTimes.Add(entry.At);
        if (entry.Notice is Notice.Finalized { Block.Payload: Payload.Main payload })
            sealing.Reach(payload.LastSeal.Height, entry.At);
    }

    /// <summary>The stalls of sealing in which an operator repaired a node after the alert.</summary>
    public Outage[] FindRepairedStalls(SimTime end) => [.. sealing.Stalls(end).Where(HasRepairAfterAlert)];

    public void Report(MetricSheet sheet, SimTime end, RunResult? result) =>
        sheet.Put(Count, FindRepairedStalls(end).Length);

    private bool HasRepairAfterAlert(Outage stall)
    {
        foreach (SimTime repairedAt in repairTimes)
        {
            bool hadEnded = stall.Until <= repairedAt;
            if (stall.From + alertAfter <= repairedAt && !hadEnded) return true;
        }

        return false;
    }
}

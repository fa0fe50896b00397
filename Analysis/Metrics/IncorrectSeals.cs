using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts incorrect seals in a run without an upgrade, where the specified rules never change.</summary>
internal sealed class IncorrectSeals : IMeter
{
    public static readonly MetricDefinition Count = new("wrong-seals", "blocks",
        "Blocks sealed with an incorrect result of a node under `pipeline.behaviours`. Excludes blocks that only "
        + "inherit an incorrect state.", Criterion.NoneIsBest, CensoringPolicy.Nothing, 0)
    { IsHiddenIfUnmeasured = true, IsTrouble = true, Label = "incorrect seals" };

    public static readonly MeterKind Kind = new([Count], (_, _) => new IncorrectSeals())
    {
        Needs = new Requirement("'behaviours' under 'pipeline'", spec => spec.Pipeline?.Deviations.Count > 0),
        NeededFrequentNotices = [typeof(Notice.Finalized)],
    };

    private Height finalizedHeight;
    private int count;

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is not Notice.Finalized { Block: { Payload: Payload.Main payload } block }
            || block.Height <= finalizedHeight) return;
        finalizedHeight = block.Height;
        count += payload.Seals.Count(OriginalRules.IsIncorrect);
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result) => sheet.Put(Count, count);
}

using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>When a run has its first final block.</summary>
internal sealed class FirstBlock : IMeter
{
    public static readonly MetricDefinition Time = new("first-block", "s",
        "Time from the start of the run to the first block that is final at any node.",
        Criterion.Absolute(PreferredDirection.Lower, 0.25, "a quarter of a second"), CensoringPolicy.Nothing, 3)
    { Label = "time to the first block" };

    public static readonly MeterKind Kind = new([Time], (_, _) => new FirstBlock())
    { NeededFrequentNotices = [typeof(Notice.Finalized)] };

    private SimTime? first;

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Finalized) first ??= entry.At;
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result) =>
        sheet.Put(Time, first?.TotalSeconds);
}

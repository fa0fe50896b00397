using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records a run's first partitioned mesh and first oversized message. It has no metrics.</summary>
internal sealed class GossipWatch : IMeter
{
    public static readonly MeterKind Kind = new([], (_, _) => new GossipWatch()) { Frequent = [] };

    public SplitMesh? Split { get; private set; }

    public OversizedMessage? Oversized { get; private set; }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.MeshSplit split) Split ??= new SplitMesh(entry.At, split.Topic);
        else if (entry.Notice is Notice.Oversized message)
            Oversized ??= new OversizedMessage(entry.At, message.Kind, message.Bytes);
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
    }

    /// <summary>
    /// Marks a halt as permanent if the first oversized message was a proposal, because no timeout can end such a halt.
    /// </summary>
    public Halt? Explain(Halt? halt) =>
        halt is { } known && Oversized?.Kind == MessageKind.Proposal ? known with { Timeout = null } : halt;
}

using FlowSim.Analysis.Measures;
using FlowSim.Network;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records a run's first partitioned mesh, its first oversized message, and whether its gossip exceeds the
/// uplink. It has no metrics.</summary>
/// <param name="uplinkBitsPerSecond">0 for no limit.</param>
internal sealed class GossipWatch(long uplinkBitsPerSecond) : IMeter
{
    public static readonly MeterKind Kind =
        new([], (spec, _) => new GossipWatch(spec.Network.UplinkBitsPerSecond)) { NeededFrequentNotices = [] };

    public SplitMesh? FirstSplit { get; private set; }

    public OversizedMessage? Oversized { get; private set; }

    public RelayRate? RateAboveUplink { get; private set; }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.MeshSplit split) FirstSplit ??= new SplitMesh(entry.At, split.Topic);
        else if (entry.Notice is Notice.Oversized message)
            Oversized ??= new OversizedMessage(entry.At, message.Kind, message.Bytes);
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        // An uplink of 0 is unlimited.
        if (uplinkBitsPerSecond > 0 && result?.Relayed is { } needed && needed.BitsPerSecond > uplinkBitsPerSecond)
            RateAboveUplink = needed;
    }

    /// <summary>
    /// Marks a halt as permanent if the first oversized message was a proposal, because no timeout can end such a halt.
    /// </summary>
    public Halt? WithPermanence(Halt? halt) =>
        halt is { } known && Oversized?.Kind == MessageKind.Proposal ? known with { Timeout = null } : halt;
}

using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using Kind = FlowSim.Analysis.Measures.TimelineEventKind;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the access node behind transactions that were refused for an old reference block.</summary>
/// <remarks>A record counts those refusals without their nodes. But clients take the reference block from an access
/// node, so it is old only if sealing trails the chain, which has events of its own, or if that node does.</remarks>
internal static class AccessLag
{
    /// <summary>The event on the longest lag of a running access node; null unless that explains refusals.</summary>
    public static StoryEvent? Describe(RunSpec spec, Measurement run, RecordedTimeline timeline, StoryWords words)
    {
        if (!LossText.HasLoss(run) || run.Health!.Fates!.Losses.All(loss => loss.Reason is not LossReason.OldReference))
            return null;

        // Sealing is ruled out only if it stayed far from the expiry.
        long maxSealingLag = (long)spec.Pipeline!.Clusters.TransactionExpiry / 2;
        if (timeline.Finalized.Steps.Any(step =>
            step.Value - timeline.Sealed.At(StepSeries.FromMilliseconds(step.At)) > maxSealingLag))
            return null;

        var lags =
            from track in NodeTrack.List(run, spec, timeline, images: []).Index()
            where track.Item.Role is Role.Access
            from during in track.Item.PeriodsWith(NodeFlags.CatchingUp)
            select new { Node = track.Index, During = during };
        var longest = lags.MaxBy(lag => (lag.During.Until ?? timeline.EndedAt) - lag.During.From);
        if (longest is not { Node: var node, During: (var start, var until) }) return null;

        bool isRestored = timeline.Events.FindLast(entry => entry.Node == node && entry.At <= start
            && entry.Kind is Kind.Restored or Kind.CaughtUp).Kind is Kind.Restored;
        string name = spec.Nodes[node].Name, end = until is { } at ? words.Time(at) : "the end";
        string occasion = isRestored ? ", after a restore from a backup," : "";
        return new StoryEvent(start, StoryEventKind.Cause,
            $"{name} trails the chain until {end}{occasion} and so gives clients old reference blocks.")
        { Nodes = [name], Series = EventSeries.Unique };
    }
}

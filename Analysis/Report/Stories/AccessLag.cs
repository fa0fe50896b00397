using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using Kind = FlowSim.Analysis.Measures.TimelineEventKind;

namespace FlowSim.Analysis.Report;

/// <summary>Tells of the access node whose lag made transactions be refused for an old reference block.</summary>
internal static class AccessLag
{
    /// <summary>The event on the longest such lag; null for none.</summary>
    public static StoryEvent? Describe(RunSpec spec, Measurement run, RecordedTimeline timeline, StoryWords words)
    {
        ILookup<int, SimTime> refusals = timeline.Events.Where(entry => entry.Kind is Kind.OldReference)
            .ToLookup(entry => entry.Node, entry => entry.At);
        if (refusals.Count == 0) return null;
        var lags =
            from track in NodeTrack.List(run, spec, timeline, images: []).Index()
            from during in track.Item.PeriodsWith(NodeFlags.CatchingUp)
            where refusals[track.Index].Any(at => during.From <= at && !(during.Until < at))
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

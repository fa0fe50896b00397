using FlowSim.Analysis.Measures;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on the fates of nodes that were offline, restored, late, new or leaving, and on
/// missing beacon keys.</summary>
/// <remarks>Switchovers, divergences and stuck nodes have events of their own.</remarks>
internal sealed class FateEvents(Measurement run, RecordedTimeline timeline, StoryWords words)
{
    /// <summary>A group of fates at more distinct times, or at random ones, gets only one event.</summary>
    private const int MaxEventsPerGroup = 4;

    public IEnumerable<StoryEvent> All() =>
    [
        .. (run.Health?.NodeFates ?? []).Where(fate => TimeOf(fate) > SimTime.Zero).OrderBy(TimeOf)
            .GroupBy(fate => (fate.Kind, fate.Ending, fate.IsRandom, fate.BackAt is null)).SelectMany(DescribeGroup),
        .. DescribeMissingKeys(),
    ];

    private IEnumerable<StoryEvent> DescribeGroup(IEnumerable<NodeFate> fates)
    {
        NodeFate[][] fatesByTime = [.. fates
            .GroupBy(fate => (words.Time(TimeOf(fate)!.Value), DescribeCatchUp([fate])), (_, same) => same.ToArray())];
        return fatesByTime.Length <= MaxEventsPerGroup && !fatesByTime[0][0].IsRandom ? fatesByTime.Select(Describe)
            : [Describe([.. fates])];
    }

    /// <summary>When the story reports a node's fate; null if other events already cover it.</summary>
    private SimTime? TimeOf(NodeFate fate) => fate switch
    {
        { Kind: FateKind.Ejected } => fate.SwitchedAt,

        // Nodes that a fault keeps offline are excluded, as the fault's own event says that it has no end.
        { BackAt: null, Ending: FateEnding.Offline or FateEnding.Pending, Kind: not FateKind.Offline } =>
            timeline.EndedAt,
        _ => fate.BackAt,
    };

    private StoryEvent Describe(NodeFate[] same)
    {
        string[] nodes = [.. same.Select(fate => fate.Node).Distinct()];
        (SimTime first, SimTime last) = (TimeOf(same[0])!.Value, TimeOf(same[^1])!.Value);
        string until = words.Time(first) == words.Time(last) ? "" : $" (the last at {words.Time(last)})";

        // Each node has its own time, unless some had the event more than once.
        (NodeFate[] firstFates, string later) = nodes.Length < same.Length ? (same, until)
            : words.SplitByTime(same, fate => (fate.Node, TimeOf(fate)!.Value), _ => true);
        string text = words.Clause([.. firstFates.Select(fate => fate.Node).Distinct()], Predicate(same[0])) + later;
        if (EndingOf(same) is { } ending)
        {
            string subject = firstFates.Length < same.Length ? "they " : "";
            text += $", and {subject}{(nodes is [_] ? Strings.Singular(ending) : ending)}";
        }

        // The return of a node that then diverges or gets stuck is minor, as that has an event of its own.
        bool isMinor = same[0].IsRandom || same[0].Ending >= FateEnding.Repaired;
        return new StoryEvent(first, isMinor ? StoryEventKind.Progress : StoryEventKind.Outcome,
            StoryWords.Sentence(text))
        {
            Nodes = nodes,
            Outcome =
                same[0].CatchUp is null ? null : $"{words.Nodes(nodes, Naming.Short)} caught up{DescribeCatchUp(same)}",
            Series = new EventSeries("fates of nodes", MaxEventsPerGroup),
        };
    }

    private static string Predicate(NodeFate fate) => fate switch
    {
        { Kind: FateKind.Ejected } => "are ejected",
        { Kind: FateKind.Leaving } => "have yet to leave",
        { BackAt: null, Ending: FateEnding.Offline } => "are still offline",
        { BackAt: null, Kind: FateKind.Joining } => "have yet to get a snapshot",
        { BackAt: null } => "wait for the late upgrade until the end",
        { Kind: FateKind.Joining } => "bootstrap from a snapshot",
        { Kind: FateKind.Restored } => "are back with a restored disk",
        { Kind: FateKind.CutOff } => "are connected again",
        _ => "are back",
    };

    private string? EndingOf(NodeFate[] same) => same[0] switch
    {
        { BackAt: null } => null,
        { Ending: FateEnding.CaughtUp } => $"catch up{DescribeCatchUp(same)}",
        { Ending: FateEnding.Behind } => "have not caught up by the end",
        { Ending: FateEnding.Idle } => "have no new block to process",
        { Ending: FateEnding.Offline } => "are offline again at the end",
        _ => null,
    };

    /// <summary>For instance <c> in 12 s</c>; empty under time compression, which distorts that time.</summary>
    private string DescribeCatchUp(NodeFate[] same) => run.Clock is not null ? ""
        : FateText.DescribeCatchUp([.. same.Select(fate => fate.CatchUp?.TotalSeconds).OfType<double>()]).Text;

    /// <summary>Events on missing beacon keys. A node that lacks the keys of several epochs for one reason gets one
    /// event. A timeline entry stores the epoch in <c>Value</c>, and the reason in <c>Block</c>.</summary>
    private IEnumerable<StoryEvent> DescribeMissingKeys() =>
        from ofNode in timeline.Events.Where(entry => entry.Kind is TimelineEventKind.Keyless)
            .GroupBy(entry => (entry.Node, Why: (KeyLack)entry.Block))
        group ofNode.First() by (ofNode.Key.Why, Epochs: NameEpochs([.. ofNode.Select(entry => entry.Value)]),
            Time: words.Time(ofNode.First().At)) into same
        let nodes = words.Names(same.Select(entry => entry.Node))
        let predicate = $"have no beacon key for {same.Key.Epochs}, {CauseText.WhyKeyless(same.Key.Why)}"
        select new StoryEvent(same.First().At, StoryEventKind.Outcome,
            StoryWords.Sentence(words.Clause(nodes, predicate)))
        {
            Nodes = nodes,
            HighlightedNodes = nodes,
            Series = new EventSeries("occasions on which nodes lack a beacon key"),
        };

    private static string NameEpochs(long[] epochs) => epochs switch
    {
        [var only] => Invariant($"epoch {only}"),
        [var first, var second] => Invariant($"epochs {first} and {second}"),
        _ => Invariant($"{epochs.Length} epochs from epoch {epochs[0]} on"),
    };
}

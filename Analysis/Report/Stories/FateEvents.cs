using FlowSim.Analysis.Measures;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The chapters of a run's story on the nodes that its scenario singles out, and on missing beacon keys.
/// </summary>
/// <remarks>Switchovers, divergences and stuck nodes have chapters of their own.</remarks>
internal sealed class FateEvents(Measurement run, RecordedTimeline timeline, StoryWords words)
{
    /// <summary>A group with more times, or with random ones, has only one chapter.</summary>
    private const int MaxTimes = 4;

    public IEnumerable<StoryEvent> All() =>
    [
        .. (run.Health?.Nodes ?? []).Where(fate => TimeOf(fate) > SimTime.Zero).OrderBy(TimeOf)
            .GroupBy(fate => (fate.Kind, fate.Ending, fate.IsRandom, fate.BackAt is null)).SelectMany(OfGroup),
        .. Keyless(),
    ];

    private IEnumerable<StoryEvent> OfGroup(IEnumerable<NodeFate> fates)
    {
        NodeFate[][] alike = [.. fates
            .GroupBy(fate => (words.Time(TimeOf(fate)!.Value), CatchUp([fate])), (_, same) => same.ToArray())];
        return alike.Length <= MaxTimes && !alike[0][0].IsRandom ? alike.Select(Describe) : [Describe([.. fates])];
    }

    /// <summary>Null for a fate that other chapters tell in full.</summary>
    private SimTime? TimeOf(NodeFate fate) => fate switch
    {
        { Kind: FateKind.Ejected } => fate.SwitchedAt,

        // The chapter of a fault says if it has no end.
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
        (NodeFate[] told, string later) = nodes.Length < same.Length ? (same, until)
            : words.Split(same, fate => (fate.Node, TimeOf(fate)!.Value), _ => true);
        string? sequel = Sequel(same), others = told.Length < same.Length ? "they " : "";
        string text = words.Clause([.. told.Select(fate => fate.Node).Distinct()], Predicate(same[0])) + later
            + (sequel is null ? "" : $", and {others}{(nodes is [_] ? Strings.Singular(sequel) : sequel)}");

        // A return alone only precedes the chapter on a divergence or a stuck node.
        bool isAside = same[0].IsRandom || same[0].Ending >= FateEnding.Repaired;
        return new StoryEvent(first, isAside ? StoryEventKind.Progress : StoryEventKind.Outcome,
            StoryWords.Sentence(text))
        {
            Nodes = nodes,
            Outcome = same[0].CatchUp is null ? null : $"{words.Nodes(nodes, Naming.Short)} caught up{CatchUp(same)}",
            Series = new EventSeries("fates of nodes", MaxTimes),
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

    private string? Sequel(NodeFate[] same) => same[0] switch
    {
        { BackAt: null } => null,
        { Ending: FateEnding.CaughtUp } => $"catch up{CatchUp(same)}",
        { Ending: FateEnding.Behind } => "have not caught up by the end",
        { Ending: FateEnding.Idle } => "have no new block to process",
        { Ending: FateEnding.Offline } => "are offline again at the end",
        _ => null,
    };

    private string CatchUp(NodeFate[] same) => run.Clock is not null ? ""
        : FateText.CatchUp([.. same.Select(fate => fate.CatchUp?.TotalSeconds).OfType<double>()]).Text;

    /// <summary>A node that lacks the keys of several epochs for one reason has one chapter.</summary>
    private IEnumerable<StoryEvent> Keyless() =>
        from ownGroup in timeline.Events.Where(entry => entry.Kind is TimelineEventKind.Keyless)
            .GroupBy(entry => (entry.Node, Why: (KeyLack)entry.Block))
        group ownGroup.First() by (ownGroup.Key.Why, Epochs: NameEpochs([.. ownGroup.Select(entry => entry.Value)]),
            Time: words.Time(ownGroup.First().At)) into same
        let nodes = words.Names(same.Select(entry => entry.Node))
        let predicate = $"have no beacon key for {same.Key.Epochs}, {CauseText.WhyKeyless(same.Key.Why)}"
        select new StoryEvent(same.First().At, StoryEventKind.Outcome,
            StoryWords.Sentence(words.Clause(nodes, predicate)))
        { Nodes = nodes, Marked = nodes, Series = new EventSeries("occasions on which nodes lack a beacon key") };

    private static string NameEpochs(long[] epochs) => epochs switch
    {
        [var only] => Invariant($"epoch {only}"),
        [var first, var second] => Invariant($"epochs {first} and {second}"),
        _ => Invariant($"{epochs.Length} epochs from epoch {epochs[0]} on"),
    };
}

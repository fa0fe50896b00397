using FlowSim.Byzantine;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys of a Byzantine behaviour: an entry of <c>liars</c>. An entry is read in two stages, as the nodes
/// are drawn per seed: parsing reads its keys, and returns a function that later creates the behaviour from the
/// selected nodes.</summary>
internal static class ByzantineFormat
{
    private static readonly SimDuration MinInterval = SimDuration.FromMilliseconds(1);
    private static readonly SimDuration Hour = SimDuration.FromSeconds(3600);

    private static readonly Field<WrittenSelector> To = new("to", Applies.Always, SelectorFormat.Section,
        "For selective-sender: the nodes that receive its messages.");

    private static readonly Field<SimDuration> Margin = new("margin", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Hour),
        "For late-leader: the slack that it leaves for its proposal to arrive.")
    { DefaultInWords = "100ms" };

    private static readonly Field<SimDuration> Every = new("every", Applies.Always, Scalars.Duration(MinInterval, Hour),
        "For timeout-spammer: the interval between its timeout objects.")
    { DefaultInWords = "1s" };

    private static readonly Field<YamlScalar> TwinRegion = new("twin-region", Applies.Always,
        Scalars.WithPosition(Scalars.Text),
        "For twins: the region of the second process.")
    { DefaultInWords = "the region of the first" };

    public static readonly IReadOnlyList<Kind<WrittenByzantine>> Kinds =
    [
        DefineBehaviour("vote-withholder", "These nodes never vote.",
            _ => (nodes, _) => new ByzantineBehaviour.VoteWithholder(nodes)),
        DefineBehaviour("selective-sender",
            "These nodes send proposals and timeout objects only to the nodes under 'to'.",
            reader =>
            {
                WrittenSelector favoured = reader.Get(To);
                return (nodes, resolve) => new ByzantineBehaviour.SelectiveSender(nodes, resolve(favoured));
            }, To) with { RequiredKey = (To, "the nodes that receive its messages") },
        DefineBehaviour("late-leader", "These nodes publish their proposals 'margin' before the view would time out.",
            reader =>
        {
            SimDuration margin = reader.GetOrDefault(Margin, SimDuration.FromMilliseconds(100));
            return (nodes, _) => new ByzantineBehaviour.LateLeader(nodes, margin);
        }, Margin),
        DefineBehaviour("timeout-spammer",
            "These nodes time out immediately in every view, and rebroadcast the timeout object "
            + "at the interval 'every'.", reader =>
        {
            SimDuration interval = reader.GetOrDefault(Every, SimDuration.FromSeconds(1));
            return (nodes, _) => new ByzantineBehaviour.TimeoutSpammer(nodes, interval);
        }, Every),
        DefineTwins(new Field<WrittenSelector>("twins", Applies.Always, SelectorFormat.Section,
            "Each of these nodes runs as two processes with one identity, which makes it equivocate.")),
    ];

    public static readonly YamlShape<WrittenByzantine> Shape = ShapeOf(Kinds);

    public static YamlShape<WrittenByzantine> ShapeOf(IReadOnlyList<Kind<WrittenByzantine>> kinds) =>
        new MappedShape<WrittenByzantine, WrittenByzantine>(
            Kind<WrittenByzantine>.SectionOf("a Byzantine behaviour", kinds),
            (byzantine, node) => byzantine with { Written = FlowText.Format(node) });

    /// <summary>Defines a Byzantine behaviour.</summary>
    /// <param name="key">The key that holds its node selector.</param>
    /// <param name="description">What such nodes do.</param>
    /// <param name="make">Reads the behaviour's keys, then creates it once the nodes are resolved.</param>
    /// <param name="fields">The behaviour's additional keys.</param>
    public static Kind<WrittenByzantine> DefineBehaviour(string key, string description,
        Func<SectionReader, Func<NodeSet, Func<WrittenSelector, NodeSet>, ByzantineBehaviour>> make,
        params IReadOnlyList<Field> fields)
    {
        Field<WrittenSelector> nodes = new(key, Applies.Always, SelectorFormat.Section, description);
        return new Kind<WrittenByzantine>(nodes,
            reader => new WrittenByzantine(reader.At, key, reader.Get(nodes), make(reader)),
            fields);
    }

    private static Kind<WrittenByzantine> DefineTwins(Field<WrittenSelector> nodes) => new(nodes,
        reader => new WrittenByzantine(reader.At, nodes.Key, reader.Get(nodes), Make: null)
        {
            TwinRegion = reader.GetOrDefault(TwinRegion, null!),
        },
        TwinRegion);
}

using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Result;
using FlowSim.Byzantine;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed fault whose node selectors are not yet resolved.</summary>
/// <param name="At">The source position.</param>
/// <param name="Kind">The fault's key.</param>
/// <param name="During">When the fault is active.</param>
/// <param name="DuringAt">The source position of <c>during</c>.</param>
internal abstract record WrittenFault(SourcePosition At, string Kind, Window During, SourcePosition DuringAt)
{
    /// <summary>The entry's source text on one line.</summary>
    public string Written { get; init; } = "";

    /// <summary>The fault's name in messages, such as <c>crash in line 12</c>.</summary>
    public string Name => FormattableString.Invariant($"{Kind} in line {At.Line}");

    /// <summary>A fault on the links between two node sets; null selects all nodes.</summary>
    public sealed record Link(SourcePosition At, string Kind, Window During, SourcePosition DuringAt,
        WrittenSelector? From,
        WrittenSelector? To, Func<Window, NodeSet, NodeSet, LinkFault> Make) : WrittenFault(At, Kind, During, DuringAt);

    /// <summary>A network partition; a null side has all remaining nodes.</summary>
    public sealed record Partition(SourcePosition At, string Kind, Window During, SourcePosition DuringAt,
        IReadOnlyList<WrittenSelector?> Sides) : WrittenFault(At, Kind, During, DuringAt);

    /// <summary>A node fault.</summary>
    /// <param name="SelectorKey">The key that holds the node selector.</param>
    public sealed record AtNodes(SourcePosition At, string Kind, Window During, SourcePosition DuringAt,
        string SelectorKey,
        WrittenSelector Selector, Func<Window, NodeSet, NodeFault> Make) : WrittenFault(At, Kind, During, DuringAt);
}

/// <summary>The keys of a fault: an entry of <c>faults</c>. An entry is read in two stages, as the nodes are drawn per
/// seed: parsing reads its keys, and returns a function that later creates the fault from its period and its selected
/// nodes.</summary>
internal static class FaultFormat
{
    private const long FactorOfOnePerMillion = 1_000_000;
    private static readonly SimDuration Hour = SimDuration.FromSeconds(3600);

    private static readonly Field<long> Factor = new("factor", Applies.Always, Scalars.Millionths(1_000),
        "Latency multiplier.")
    { DefaultInWords = "1" };

    private static readonly Field<SimDuration> Extra = new("extra", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Hour), "Added latency.")
    { DefaultInWords = "0s" };

    private static readonly Field<long> Chance = new("chance", Applies.Always, Scalars.Percent,
        "Share of messages that are delivered twice.", isRequired: true);

    private static readonly Field<SimDuration> After = new("after", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Hour), "Delay between the first and the second copy.", isRequired: true);

    private static readonly Field<long> SlowDown = new("factor", Applies.Always, Scalars.Millionths(1_000),
        "Multiplier for all of the nodes' processing times, including those of execution and verification.",
        isRequired: true);

    internal static readonly Field<Window> During = new("during", Applies.Always, WindowFormat.Shape,
        "When the fault is active, in simulated time: 100s..200s, 100s.. until the end, or 0s.. for the whole "
        + "run.", isRequired: true)
    {
        Example = "0s..",
    };

    private static readonly Field<WrittenSelector> From = new("from", Applies.Always, SelectorFormat.Section,
        "For network faults: the senders whose messages are affected.", defaultText: "all nodes");

    private static readonly Field<WrittenSelector> To = new("to", Applies.Always, SelectorFormat.Section,
        "For network faults: the receivers whose messages are affected.", defaultText: "all nodes");

    private static readonly Field<WrittenSelector> OfKey = new("of", Applies.Always, SelectorFormat.Section,
        "For slow-node and clock-skew: the affected nodes.");

    private static readonly Field<DiskLoss> Loses = new("loses", Applies.WithBeaconKeys,
        Choices.Define("a kind of data loss",
        [("keys", DiskLoss.BeaconKeys), ("everything", DiskLoss.Everything)]),
        "What a crash deletes from the disk: the random beacon keys, or everything since the root snapshot.");

    private static readonly FaultEntry[] LinkEntries =
    [
        new(DefineLinkFault(new Field<long>("loss", Applies.Always, Scalars.Percent,
            "Message loss: the chance that a whole message of any size must be sent again. That takes 1.5 round "
            + "trips (at least 200 ms), and doubles with each further loss. For a lossy network, use packet-loss."),
            chance => (during, from, to) => new LinkFault.Loss(during, from, to, chance)),
            Labels: [("", LinkFault.Loss.Name)], Example: "1%", ChangesDelays: true),
        new(DefineLinkFault(new Field<long>("packet-loss", Applies.Always, Scalars.Percent,
            "The chance that a packet is lost. As in Linux's TCP, a message's delay grows with its size, the round "
            + "trip and this rate."),
            chance => (during, from, to) => new LinkFault.PacketLoss(during, from, to, chance)),
            Labels: [("", LinkFault.PacketLoss.Name)], Example: "1%", ChangesDelays: true),
        new(DefineLinkFault(new Field<(long Factor, SimDuration Extra)>("slow-link", Applies.Always,
            new Section<(long, SimDuration)>("slow-link", [Factor, Extra], ReadSlowLink), "Increases network latency."),
            slow => (during, from, to) => new LinkFault.Slow(during, from, to, slow.Factor, slow.Extra)),
            Labels: [(Extra.Key, "added link latency")], Example: "{ extra: 50ms }", ChangesDelays: true),
        new(DefineLinkFault(new Field<(long Chance, SimDuration After)>("duplicate", Applies.Always,
            new Section<(long, SimDuration)>(
            "duplicate", [Chance, After], reader => (reader.Get(Chance), reader.Get(After))),
            "Delivers messages twice."),
            duplication => (during, from,
                to) => new LinkFault.Duplicate(during, from, to, duplication.Chance, duplication.After)),
            Labels: [], Example: null, ChangesDelays: false),
        new(DefinePartition(new Field<IReadOnlyList<WrittenSelector?>>("partition", Applies.Always,
            new ListShape<WrittenSelector?>("a list of at least two sides", SelectorFormat.PartitionSide, 2, 100),
            "Network partition: messages between the sides are dropped. A node on no side can reach all nodes.")),
            Labels: [], Example: null, ChangesDelays: false),
    ];

    private static readonly FaultEntry[] NodeEntries =
    [
        new(DefineFaultWithSelector("crash",
            "These nodes are offline, and restart from their disks when the fault ends.", reader =>
            {
                DiskLoss loses = reader.GetOrDefault(Loses, DiskLoss.Nothing);
                return (during, nodes) => new NodeFault.Crash(during, nodes, loses);
            }, Loses),
            Labels: [("share", FactorLevel.OfflineShareLabel), ("count", "offline nodes"),
                (FaultEntry.Length, "outage length")], Example: null,
            ChangesDelays: false),
        new(DefineFaultWithSelector("pause", "These processes are suspended; incoming messages are queued.",
            _ => (during, nodes) => new NodeFault.Pause(during, nodes)),
            Labels: [], Example: null, ChangesDelays: false),
        new(DefineNodeFault(new Field<long>("slow-node", Applies.Always,
            new Section<long>("slow-node", [SlowDown], reader => reader.Get(SlowDown)),
            "Increases processing times."),
            factor => (during, nodes) => new NodeFault.Slow(during, nodes, factor)),
            Labels: [], Example: null, ChangesDelays: true),
        new(DefineNodeFault(new Field<SimDuration>("clock-skew", Applies.Always,
            Scalars.Duration(new SimDuration(-24 * Hour.Nanoseconds), new SimDuration(24 * Hour.Nanoseconds)),
            "Clock offset from true time; negative if the clock is behind."),
            offset => (during, nodes) => new NodeFault.Skew(during, nodes, offset)),
            Labels: [], Example: null, ChangesDelays: false),
    ];

    internal static readonly IReadOnlyList<FaultEntry> Entries = [.. LinkEntries, .. NodeEntries];

    /// <summary>The kinds of node fault. A <c>map</c> axis can vary the share of affected nodes.</summary>
    public static readonly IReadOnlyList<Kind<WrittenFault>> NodeKinds = [.. NodeEntries.Select(entry => entry.Kind)];

    public static readonly IReadOnlyList<Kind<WrittenFault>> Kinds = [.. Entries.Select(entry => entry.Kind)];

    public static readonly YamlShape<WrittenFault> Shape = ShapeOf(Kinds);

    public static YamlShape<WrittenFault> ShapeOf(IReadOnlyList<Kind<WrittenFault>> kinds) =>
        new MappedShape<WrittenFault, WrittenFault>(Kind<WrittenFault>.SectionOf("a fault", kinds, During),
            (fault, node) => fault with { Written = FlowText.Format(node) });

    /// <summary>The built-in fault with a key; null for any other key, such as a Byzantine behaviour's.</summary>
    internal static FaultEntry? EntryFor(Field? kind) => Entries.FirstOrDefault(entry => entry.Key == kind?.Key);

    /// <summary>Defines a kind of link fault.</summary>
    /// <param name="key">The fault's key, whose value sets the severity.</param>
    /// <param name="make">Creates the fault from that value once the nodes are resolved.</param>
    public static Kind<WrittenFault> DefineLinkFault<T>(
        Field<T> key, Func<T, Func<Window, NodeSet, NodeSet, LinkFault>> make) =>
        new(key, reader => new WrittenFault.Link(reader.At, key.Key, reader.Get(During), reader.Node(During)!.At,
            reader.GetOrDefault(From, null!),
            reader.GetOrDefault(To, null!), make(reader.Get(key))), From, To);

    /// <summary>Defines a kind of node fault whose nodes are selected by <c>of</c>.</summary>
    /// <inheritdoc cref="DefineLinkFault{T}"/>
    public static Kind<WrittenFault> DefineNodeFault<T>(Field<T> key, Func<T, Func<Window, NodeSet, NodeFault>> make) =>
        new(key, reader =>
            new WrittenFault.AtNodes(reader.At, key.Key, reader.Get(During), reader.Node(During)!.At, OfKey.Key,
            reader.Get(OfKey), make(reader.Get(key))), OfKey)
        { RequiredKey = (OfKey, "the affected nodes") };

    /// <summary>Defines a kind of node fault whose own key holds the selector.</summary>
    private static Kind<WrittenFault> DefineFaultWithSelector(string key, string description,
        Func<SectionReader, Func<Window, NodeSet, NodeFault>> make, params IReadOnlyList<Field> fields)
    {
        Field<WrittenSelector> nodes = new(key, Applies.Always, SelectorFormat.Section, description);
        return new Kind<WrittenFault>(nodes, reader => new WrittenFault.AtNodes(
            reader.At, key, reader.Get(During), reader.Node(During)!.At, key, reader.Get(nodes), make(reader)), fields);
    }

    private static Kind<WrittenFault> DefinePartition(Field<IReadOnlyList<WrittenSelector?>> key) => new(key, reader =>
    {
        IReadOnlyList<WrittenSelector?> sides = reader.Get(key);
        return sides.Count(side => side is null) <= 1
            ? new WrittenFault.Partition(reader.At, key.Key, reader.Get(During), reader.Node(During)!.At, sides)
            : throw reader.Error("'rest' is listed twice; only one side can be 'rest'", key);
    });

    /// <summary>
    /// Reads a slow link's latency factor and extra delay. A factor of 1 or a delay of 0 is allowed, as a baseline.
    /// </summary>
    private static (long, SimDuration) ReadSlowLink(SectionReader reader) => reader.Has(Factor) || reader.Has(Extra)
        ? (reader.GetOrDefault(Factor, FactorOfOnePerMillion), reader.GetOrDefault(Extra, SimDuration.Zero))
        : throw reader.Error("this fault has no effect; write 'factor', 'extra' or both", Factor, Extra);
}

/// <summary>Parsed random outages whose node selector is not yet resolved.</summary>
/// <param name="Every">Mean uptime per node between outages.</param>
/// <param name="Lasting">Duration of each outage.</param>
/// <param name="Written">A one-line description.</param>
internal sealed record WrittenOutage(
    SourcePosition At, WrittenSelector Nodes, SimDuration Every, SimDuration Lasting, string Written);

/// <summary>The <c>outages</c> of a scenario, and those of a profile.</summary>
internal static class OutageFormat
{
    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    private static readonly Field<WrittenSelector> OfKey = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes that have outages.", isRequired: true);

    private static readonly Field<SimDuration> Every = new("every", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), Year),
        "Mean uptime of a node between outages; exponentially distributed.", isRequired: true);

    private static readonly Field<SimDuration> Lasting = new("for", Applies.Always,
        Scalars.Duration(SimDuration.FromMilliseconds(1), SimDuration.FromSeconds(86_400)),
        "Duration of an outage. The node then restarts from its disk.", isRequired: true);

    public static readonly Section<WrittenOutage> Section = new("outages", [OfKey, Every, Lasting], reader =>
        new WrittenOutage(reader.At, reader.Get(OfKey), reader.Get(Every), reader.Get(Lasting),
            $"{GoDuration.Format(reader.Get(Lasting))} every {GoDuration.Format(reader.Get(Every))} per node"));

    /// <summary>Parses <c>outages</c>: explicit values, or <c>ordinary</c> for the profile's.</summary>
    public static readonly YamlShape<Func<Profile, WrittenOutage>> Shape =
        new EitherShape<Func<Profile, WrittenOutage>>(
            "'ordinary', or a mapping with 'of', 'every' and 'for'",
            scalar: new MappedShape<string, Func<Profile, WrittenOutage>>(
                Scalars.OneOf("'ordinary'", ["ordinary"]), (_, node) => profile => OrdinaryOutages(profile, node.At)),
            list: null,
            mapping: new MappedShape<WrittenOutage, Func<Profile, WrittenOutage>>(Section, (outage, _) => _ => outage))
        { InReference = "'ordinary', or a mapping" };

    private static WrittenOutage OrdinaryOutages(Profile profile, SourcePosition position)
    {
        if (profile.Outages is { } ordinary) return ordinary with { At = position };
        throw position.Error($"the profile '{profile.Name}' has no ordinary outage rate; write your own, such "
            + "as '{ of: { role: consensus }, every: 20h, for: 1m }'");
    }
}

/// <summary>Periods of simulated time: <c>100s..200s</c>, or open-ended <c>100s..</c>.</summary>
internal static class WindowFormat
{
    private const int MaxLength = 100;

    private const string Expected = "a period such as 100s..200s, or 100s.. for an open-ended one";

    private static readonly string Pattern =
        $@"^{GoDuration.Pattern.TrimStart('^').TrimEnd('$')}\.\.({GoDuration.Pattern.TrimStart('^').TrimEnd('$')})?$";

    /// <summary>Captures the start and end of 1m..2m, 1m-2m or "1m to 2m".</summary>
    private static readonly Regex RangePattern = new(
        @"^(\S.*?) *(?:\.{2,}|(?<=[0-9a-zµμ]) *- *(?=[0-9.])|(?<=[0-9a-zµμ]) +(?:to|until|till) +) *(.*)\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    public static readonly ScalarShape<Window> Shape = new(Expected, Parse,
        () => new JsonObject { ["type"] = "string", ["pattern"] = Pattern }
            .Also($"{Spellings.PeriodStart}{Spellings.Duration}?"));

    /// <summary>Formats a period in scenario syntax.</summary>
    public static string Format(Window window) => GoDuration.Format(window.From - SimTime.Zero) + ".."
        + (window.Until == SimTime.Never ? "" : GoDuration.Format(window.Until - SimTime.Zero));

    /// <summary>
    /// Splits a range of durations into start and end; null if the text is not a range. An open range has an empty end.
    /// </summary>
    /// <remarks>Three dots count as the range separator, not as two dots and a decimal point.</remarks>
    internal static (string Start, string End)? EndsOf(string text)
    {
        Match match = text.Length <= MaxLength ? RangePattern.Match(Keyboard.Normalize(text)) : Match.Empty;
        if (!match.Success) return null;
        (string start, string end) = (match.Groups[1].Value, match.Groups[2].Value);
        // In 10..20s the start inherits the end's unit; 1m30..40m would be ambiguous.
        bool hasUnit = start is "0" || start.Any(char.IsLetter);
        return (hasUnit ? start : start + Regex.Match(end, "[A-Za-zµμ]*\\z").Value, end);
    }

    private static Window Parse(string text)
    {
        if (EndsOf(text) is not var (start, end))
            throw new FormatException($"'{text}' is not {Expected}"
                + (Regex.IsMatch(text, GoDuration.Pattern) ? $"; write {text}.. if it never ends" : ""));
        SimTime from = ParseTime(start);
        SimTime until = end.Length == 0 ? SimTime.Never : ParseTime(end);
        return from < until ? new Window(from, until) : throw new FormatException(
            $"the period {text} is empty; its end must be after its start");
    }

    private static SimTime ParseTime(string text)
    {
        SimDuration since = TypedDuration.Parse(text);
        return since >= SimDuration.Zero
            ? SimTime.Zero + since
            : throw new FormatException($"{text} is before the start of the run");
    }
}

/// <summary>Parsed Byzantine nodes whose selector is not yet resolved.</summary>
/// <param name="Kind">The behaviour's key.</param>
/// <param name="Selector">Selects the Byzantine nodes.</param>
/// <param name="Make">Creates the behaviour from the resolved nodes and a resolver for further selectors; null for
/// twins, which add processes instead of changing behaviour.</param>
internal sealed record WrittenByzantine(
    SourcePosition At, string Kind, WrittenSelector Selector,
    Func<NodeSet, Func<WrittenSelector, NodeSet>, ByzantineBehaviour>? Make)
{
    /// <summary>The entry's source text on one line.</summary>
    public string Written { get; init; } = "";

    /// <summary>The region of a twin's second process; null for the first process's region.</summary>
    public YamlScalar? TwinRegion { get; init; }
}

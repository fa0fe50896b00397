using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>Registers an upgrade strategy with the scenario format; a new strategy needs only one such entry.</summary>
/// <param name="Description">What it does, for the schema.</param>
/// <param name="Make">Reads the strategy's keys, then builds it for a run's images.</param>
internal sealed record StrategyKind(
    string Name, string Description, Func<SectionReader, Func<IReadOnlyList<Image>, Strategy>> Make)
{
    /// <summary>A strategy without keys of its own.</summary>
    public StrategyKind(string name, string description, Strategy strategy)
        : this(name, description, _ => _ => strategy)
    {
    }

    /// <summary>The strategy's keys, which other strategies may share.</summary>
    public IReadOnlyList<Field> Keys { get; init; } = [];

    /// <summary>
    /// The key that selects the blocks to which an image's new rules apply; null if they apply to all blocks.
    /// </summary>
    public Field? BlockConditionKey { get; init; }

    /// <summary>What flow-go lacks for the strategy. That is usually the use of its
    /// <see cref="BlockConditionKey"/>.</summary>
    public IReadOnlyList<FlowGoGap> Gaps { get => field ?? BlockConditionKey?.Gaps ?? []; init; }
}

/// <summary>A parsed strategy whose image names are not yet resolved.</summary>
/// <param name="At">The source position; the upgrade's for the default strategy.</param>
/// <param name="Find">Looks up the value of one of its keys; null if absent.</param>
/// <param name="Make">Builds the strategy for a run's images.</param>
internal sealed record WrittenStrategy(
    StrategyKind Kind, SourcePosition At, Func<Field, YamlNode?> Find, Func<IReadOnlyList<Image>, Strategy> Make)
{
    public string Name => Kind.Name;
}

/// <summary>An upgrade's <c>strategy</c>: how the upgrade is coordinated.</summary>
internal static class StrategyFormat
{
    private const string StopByFlag = "flag";
    private const string LikeExecution = "like-execution";

    private static readonly RoleStops StopsOfLikeExecution = new(Verification: default(StopRange));

    internal static readonly FlowGoGap MemoryOnlyGap = new("knowledge: memory-only",
        "whose snapshots carry the latest version beacon",
        run => run.Upgrade?.Strategy is HeightCoordinatedUpgrade { Learning: BeaconKnowledge.MemoryOnly })
    { Assumes = ["snapshots lack the version beacon, which is hypothetical"] };

    internal static readonly Field<BeaconKnowledge> Knowledge = new("knowledge", Applies.WithSnapshots, Choices.Define(
        "a source of version beacons",
        [("memory-only", BeaconKnowledge.MemoryOnly), ("snapshot", BeaconKnowledge.Snapshot),
            ("protocol-state", BeaconKnowledge.ProtocolState)]),
        "Which version beacons a new node knows: none (memory-only), the latest (snapshot, as in flow-go), or all "
        + "(protocol-state).")
    {
        DefaultInWords = "snapshot",
        Gaps =
        [
            MemoryOnlyGap, new("knowledge: protocol-state", "whose snapshots carry no earlier version beacons",
                run => run.Upgrade?.Strategy is HeightCoordinatedUpgrade { Learning: BeaconKnowledge.ProtocolState }),
        ],
    };

    internal static readonly Field<RoleStops> AlsoStop = new("also-stop", Applies.Always, RoleStopsFormat.Section,
        "Other roles that stop, and how many blocks after the boundary.")
    {
        Gaps =
        [
            new("also-stop", "where only execution nodes stop at a boundary, and access nodes with the switch "
                + "'stop-control-enabled'",
                run => run.Upgrade?.Strategy is HeightCoordinatedUpgrade { Others: { } stops }
                    && stops != new RoleStops() && stops != StopsOfLikeExecution),
        ],
    };

    internal static readonly Field<string> Verifiers = new("verifiers", Applies.Always,
        Scalars.OneOf("a stop mechanism", ["none", StopByFlag, LikeExecution]),
        "What stops verification nodes: a stop-height flag, or version beacons; like-execution is short for "
        + "'also-stop: { verification: 0 }'.")
    {
        DefaultInWords = "none, or like-execution under a maximum version",
        Gaps =
        [
            new($"verifiers: {LikeExecution}", "whose verification nodes do not stop at a version boundary",
                run => run.Upgrade?.Strategy is HeightCoordinatedUpgrade hcu && hcu.Others == StopsOfLikeExecution)
            { Assumes = ["verification nodes stop by themselves"] },
        ],
    };

    internal static readonly Field<long> StopHeight = new("stop-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000),
        "The value of the stop-height flag, for verification nodes that still run their initial image.");

    private static readonly StrategyKind Rolling =
        new("rolling", "nodes upgrade without coordination; used if no strategy is given", new RollingUpgrade())
        { BlockConditionKey = ImageFormat.ForProtocol, Gaps = [] };

    private static readonly Field<long> ReadyShare = new("share", Applies.Always, Scalars.Percent,
        "Share of the consensus weight that must be ready.")
    { DefaultInWords = "90%" };

    private static readonly Field<long> ReadyWithinViews = new("within", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000),
        "Number of views for which a block's readiness signal counts.")
    { DefaultInWords = "1000" };

    internal static readonly Field<FlagFlip> Flips = new("flips", Applies.Always, Choices.Define("an activation rule",
        [("when-known", FlagFlip.WhenKnown), ("at-height", FlagFlip.AtHeight)]),
        "When the new rules apply: when-known, once a node knows that the boundary has passed, as in flow-go's "
        + "code; at-height, from the boundary on, as its comments describe.")
    {
        Assumption = Assumes.Flips,
        DefaultInWords = "when-known",
        Gaps =
        [
            new("flips: at-height", "which reads only the first entry of the latest beacon",
                run => run.Upgrade?.Strategy is BeaconFlagUpgrade { Flip: FlagFlip.AtHeight })
            { Assumes = ["the rules switch at the boundary's height"] },
        ],
    };

    public static readonly IReadOnlyList<StrategyKind> Kinds =
    [
        new("hcu", "height-coordinated upgrade; version beacons set the version that execution nodes need from a "
            + "height on, and an image applies the same rules to every block",
            ReadHcu) { Keys = [Knowledge, AlsoStop, Verifiers, StopHeight, MaxVersionFormat.InitialKey] },
        new("protocol-version", "images choose their execution rules by the block's protocol state version",
            new ProtocolVersionUpgrade())
        { BlockConditionKey = ImageFormat.ForProtocol },
        new("component-versions", "execution has its own version, and only execution and verification nodes stop if "
            + "they do not support it", new ComponentVersionUpgrade())
        { BlockConditionKey = ImageFormat.ForExecution },
        new("when-ready", "the next protocol version activates when enough consensus nodes signal support for it in "
            + "their blocks", ReadWhenReady)
        {
            Keys = [ReadyShare, ReadyWithinViews], BlockConditionKey = ImageFormat.ForProtocol,
            Gaps =
            [
                new("when-ready", "whose blocks carry no readiness signal, and whose execution does not depend on the "
                    + "protocol version yet", run => run.Upgrade?.Strategy is WhenReadyUpgrade)
                { Assumes = ["blocks signal readiness", .. ImageFormat.ForProtocol.Gaps[0].Assumes] },
            ],
        },
        new("beacon-flag", "images contain both old and new rules, and version beacons select between them",
            ReadBeaconFlag)
        { Keys = [Flips], BlockConditionKey = ImageFormat.FromVersion },
        new("compiled-height", "the activation height is compiled into the image and is not on the chain",
            new CompiledHeightUpgrade())
        { BlockConditionKey = ImageFormat.FromHeight },
        new("compiled-time", "the activation time is compiled into the image and compared with each block's "
            + "timestamp, as for EVM forks", new CompiledTimeUpgrade())
        {
            BlockConditionKey = ImageFormat.FromTime,
        },
        Rolling,
        new("spork", "all nodes stop at a set time, and restart from the last sealed state with one image and a new "
            + "epoch", SporkFormat.Build) { Keys = SporkFormat.Fields },
    ];

    /// <summary>The strategy of an upgrade that names none.</summary>
    public static WrittenStrategy Default(SourcePosition position) =>
        new(Rolling, position, Find: _ => null, Make: _ => new RollingUpgrade());

    public static Section<WrittenStrategy> SectionOf(IReadOnlyList<StrategyKind> kinds)
    {
        Field<StrategyKind> name = new("name", Applies.Always,
            Choices.Define("a strategy", [.. kinds.Select(kind => (kind.Name, kind))]),
            string.Join(' ', kinds.Select(kind => $"{kind.Name}: {kind.Description}.")), isRequired: true)
        { Gaps = [.. kinds.SelectMany(kind => kind.Gaps)] };
        IEnumerable<Field> keys = kinds.SelectMany(kind => kind.Keys).DistinctBy(key => key.Key);
        return new Section<WrittenStrategy>("a strategy", [name, .. keys], section =>
        {
            StrategyKind chosen = section.Get(name);
            foreach (StrategyKind kind in kinds) RejectForeignKeys(kind, chosen, section);
            return new WrittenStrategy(chosen, section.At, section.Node, chosen.Make(section));
        });
    }

    /// <summary>Rejects keys that belong to another strategy than the chosen one.</summary>
    private static void RejectForeignKeys(StrategyKind kind, StrategyKind chosen, SectionReader section)
    {
        Field[] foreign = [.. kind.Keys.ExceptBy(chosen.Keys.Select(key => key.Key), key => key.Key)];
        if (!foreign.Any(section.Has)) return;
        string[] keys = [.. foreign.Select(key => key.Key)];
        string keyList = keys.Length == 1 ? keys[0] : $"{string.Join(", ", keys[..^1])} and {keys[^1]}";
        throw section.Error($"only '{kind.Name}' supports {keyList}", foreign);
    }

    private static Func<IReadOnlyList<Image>, Strategy> ReadWhenReady(SectionReader section)
    {
        var strategy = new WhenReadyUpgrade(section.GetOrDefault(ReadyShare, 900_000),
            (ulong)section.GetOrDefault(ReadyWithinViews, 1_000));
        return _ => strategy;
    }

    private static Func<IReadOnlyList<Image>, Strategy> ReadBeaconFlag(SectionReader section)
    {
        var strategy = new BeaconFlagUpgrade(section.GetOrDefault(Flips, FlagFlip.WhenKnown));
        return _ => strategy;
    }

    private static Func<IReadOnlyList<Image>, Strategy> ReadHcu(SectionReader section)
    {
        string? verifiers = section.GetOrDefault(Verifiers, null!);
        if ((verifiers is StopByFlag) != section.Has(StopHeight))
            throw section.Error("'stop-height' and 'verifiers: flag' must be used together", StopHeight, Verifiers);
        RoleStops? otherRoles = section.GetOrDefault(AlsoStop, null!);
        if (verifiers is not null && otherRoles?.Verification is not null)
            throw section.Error("'also-stop' already sets when verification nodes stop; remove 'verifiers'", Verifiers);
        if (verifiers is LikeExecution)
            otherRoles = (otherRoles ?? new RoleStops()) with { Verification = default(StopRange) };
        var strategy = new HeightCoordinatedUpgrade(section.GetOrDefault(Knowledge, BeaconKnowledge.Snapshot),
            otherRoles,
            section.Has(StopHeight) ? new Height((ulong)section.Get(StopHeight)) : null)
        {
            InitialMaxVersion = section.GetOrDefault(MaxVersionFormat.InitialKey, null!),
        };
        return _ => strategy;
    }
}

/// <summary>The strategy key <c>also-stop</c>: <c>{ consensus: 0..300, access: 20 }</c>.</summary>
internal static class RoleStopsFormat
{
    private const ulong MaxBlocks = 1_000_000_000;

    internal static readonly ScalarShape<StopRange> Blocks = new("a number of blocks, or a range such as 0..300",
        ParseRange, () => new JsonObject
        {
            ["anyOf"] = new JsonArray(
                new JsonObject { ["type"] = "integer", ["minimum"] = 0 },
                new JsonObject { ["type"] = "string", ["pattern"] = @"^\d+\.\.\d+$" }),
        }.Also($"[0-9]+{Spellings.RangeSeparator}[0-9]+"));

    private static readonly Field<StopRange> Collection = FieldForRole("collection");

    private static readonly Field<StopRange> Consensus = FieldForRole("consensus");

    private static readonly Field<StopRange> Verification = FieldForRole("verification");

    private static readonly Field<StopRange> Access = FieldForRole("access");

    public static readonly Section<RoleStops> Section = new("roles other than execution",
        [Collection, Consensus, Verification, Access], section => new RoleStops(
            RangeFor(section, Collection), RangeFor(section, Consensus), RangeFor(section, Verification),
            RangeFor(section, Access)));

    private static Field<StopRange> FieldForRole(string role) => new(role, Applies.Always, Blocks,
        "Nodes of this role stop this many blocks after the boundary; with a range, their stops are staggered over "
        + "it.");

    private static StopRange? RangeFor(SectionReader section, Field<StopRange> role) =>
        section.Has(role) ? section.Get(role) : null;

    private static StopRange ParseRange(string text)
    {
        string[] ends = Regex.Split(Keyboard.Normalize(text), Spellings.RangeSeparator);
        if (ends.Length > 2) ends = [text]; // No range, so let the whole text fail as a number.
        var range = new StopRange(ParseBlocks(ends[0], text), ParseBlocks(ends[^1], text));
        return range.First <= range.Last
            ? range
            : throw new FormatException($"the range {text} is reversed; write the smaller number first");
    }

    private static ulong ParseBlocks(string number, string text) =>
        ulong.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out ulong value) && value <= MaxBlocks
            ? value
            : throw new FormatException(FormattableString.Invariant($"'{text}' is not a number of blocks up to ")
                + FormattableString.Invariant($"{MaxBlocks}; write for instance 20, or 0..300"));
}

/// <summary>The keys of the strategy <c>spork</c>.</summary>
internal static class SporkFormat
{
    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "For a spork: the image that all nodes restart with.");

    internal static readonly Field<SimDuration> At = new("at", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), Year), "For a spork: when all nodes are stopped.");

    private static readonly Field<SimDuration> Preparation = new("preparation", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year),
        "For a spork: the time from the stop until the new root snapshot is available. The swap-delay under "
        + "'operators' is added for each node.")
    { DefaultInWords = "0s", Assumption = Assumes.SporkPreparation };

    public static readonly Field<SimDuration> InStudy = new("spork-preparation", Applies.UnderSpork,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(30 * 86_400)),
        "Under spork, the time from the stop of all nodes until the new root snapshot is available, which includes "
        + "the state's migration. Each node then bootstraps after its 'swap-delay'. ASSUMPTION: the default is the "
        + "downtime of mainnet's spork of 2023-11-08; later ones took up to 19 h, and 30 min are planned.",
        defaultText: "150m")
    {
        Assumption = Assumes.SporkPreparation,
        Label = "Spork preparation",
        SliderStops = "1m 5m 10m 30m 1h 150m 4h 8h 24h",
        HasSliderOnlyIfWritten = true,
    };

    /// <summary>The spork's keys, which no other strategy uses.</summary>
    public static readonly IReadOnlyList<Field> Fields = [Image, At, Preparation];

    /// <summary>The keys of a spork to a study's new image.</summary>
    public static YamlMapping ToYaml(PlannedChange change) =>
        Yaml.Mapping((Image.Key, "new"), (At.Key, change.Time), (Preparation.Key, change.Preparation));

    /// <summary>Builds the strategy once the images are resolved.</summary>
    public static Func<IReadOnlyList<Image>, Strategy> Build(SectionReader section)
    {
        foreach (Field needed in (Field[])[Image, At])
            if (!section.Has(needed)) throw section.At.Error($"'spork' lacks the key '{needed.Key}'");
        return images => new SporkUpgrade(new SporkPlan(ImageName.IndexOf(section.Get(Image), images),
            SimTime.Zero + section.Get(At), section.GetOrDefault(Preparation, SimDuration.Zero)));
    }
}

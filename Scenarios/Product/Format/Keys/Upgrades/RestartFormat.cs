using System.Text.Json.Nodes;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>restarts</c> of a study.</summary>
/// <param name="Every">A node's mean time online between two restarts; null for once, up to the activation.</param>
/// <param name="For">The time offline; null for the downtime.</param>
/// <param name="Nodes">The selector, parsed and as written; null for all nodes.</param>
internal sealed record StudyRestarts(
    SourcePosition At, SimDuration? Every, SimDuration? For, (WrittenSelector Choice, YamlNode Text)? Nodes)
{
    /// <summary>Whether <c>returns-with</c> is written without <c>every</c> and <c>for</c>, so that nodes restart
    /// at the default rate.</summary>
    public bool HasImpliedRate { get; init; }

    /// <summary>Whether operators upgrade a node before it returns after the height. It is always false without
    /// <see cref="For"/>, as <c>returns-with</c> applies only to nodes that stay offline for a set time.</summary>
    public bool ReturnsWithNewImage { get => field && For is not null; init; }

    /// <summary>
    /// Whether all nodes restart at random with the usual downtime, as they do with <c>crash-every</c>.
    /// </summary>
    public bool IsLikeCrashEvery => this is { Every: not null, For: null, Nodes: null };
}

/// <summary>Parsed <c>operators.restarts</c> whose names are not yet resolved.</summary>
/// <param name="Nodes">The selector; null for all nodes.</param>
/// <param name="Image">The image that operators install; null for none.</param>
/// <param name="Plan">The remaining settings, with an empty node set.</param>
internal sealed record WrittenRestarts(SourcePosition At, WrittenSelector? Nodes, YamlScalar? Image, RestartPlan Plan);

/// <summary>The key <c>restarts</c> of a study (<see cref="InStudy"/>), and the key of <c>operators</c> that it expands
/// to (<see cref="Key"/>). Nodes restart at random, or go offline once and return at the upgrade.</summary>
/// <remarks>A field's <c>Range</c> says how the command <c>sensitivity</c> varies it. <c>NoEstimateIf</c> selects the
/// values with which a study's divergence cannot be estimated from its schedule; here, any written value.</remarks>
internal static class RestartFormat
{
    /// <summary>The value of <c>every</c> for one outage per node, which ends at the upgrade.</summary>
    public const string OncePerUpgrade = "upgrade";

    /// <summary>The usual way to study the time offline, for messages.</summary>
    public const string Example =
        $"restarts: {{ every: {OncePerUpgrade}, for: 1h, of: {{ role: execution, count: 1 }} }}";

    public const string OfflineForAlias = "offline-for";

    private const string Name = "restarts", NewImage = "new-image", ImageOnDisk = "image-on-disk";

    private static readonly SimDuration DefaultInterval = SimDuration.FromSeconds(1_800);
    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly ScalarShape<SimDuration?> Interval = new(
        $"a duration such as 30m, or '{OncePerUpgrade}'", ParseInterval, () => new JsonObject
        {
            ["anyOf"] = new JsonArray(
                RestoreFormat.Interval.Schema(isPartial: false), new JsonObject { ["const"] = OncePerUpgrade }),
        });

    private static readonly Field<SimDuration?> StudyEvery = new("every", Applies.Always, Interval,
        $"A node's mean time online between two restarts. {OncePerUpgrade}: each node goes offline once, and returns "
            + "at the activation, so that it is behind by the whole time of 'for'.", defaultText: "30m")
    {
        Assumption = Assumes.RestartRate,
        Alias = "restarts-every",
        Label = "Restart every",
        SliderStops = StudyFormat.IntervalSliderStops,
        Range = new("restart-rate", "the restart rate", Factor: 10, Order: 5, RangeKind.Rate),
        CompressedIntervalName = "the time between restarts",
    };

    private static readonly ScalarShape<SimDuration> TimeOffline = Scalars.Duration(SimDuration.FromSeconds(1), Month);

    private static readonly Field<SimDuration> StudyFor = new("for", Applies.Always,
        new ScalarShape<SimDuration>(TimeOffline.Expected, TimeOffline.Parse,
            () => TimeOffline.Schema(isPartial: false), TimeOffline.Allowed,
            TimeOffline.TextOf)
        {
            InReference = TimeOffline.InReference,
            Advice = node => node is YamlList { Items.Count: > 1 }
                ? $"to compare several times, write 'sweep: {{ {OfflineForAlias}: [1m, 1h] }}' beside 'upgrade-study'"
                : null,
        },
        "How long a node stays offline. The run lasts until it has returned and caught up.")
    {
        DefaultInWords = "none: the 'downtime' under 'operators'",
        Default = Field.None,
        Label = "Time offline",
        SliderStops = "1m 2m 5m 10m 30m 1h 2h 4h 6h 12h 24h",
        HasSliderOnlyIfWritten = true,
        Range = new(OfflineForAlias, "the time offline", Factor: 10, Order: 5),
        NoEstimateIf = _ => true,
        Synonyms = ["offline", "time-offline", "duration", "downtime", "lasting"],
    };

    private static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.ShapeReplacedWhole,
        "The nodes that restart. A set's selector replaces the scenario's, unless it has only 'count' or 'share'.",
        defaultText: "all nodes")
    { NoEstimateIf = _ => true, Synonyms = ["nodes", "role", "roles"] };

    private static readonly Field<bool> ReturnsWith = new("returns-with", Applies.WithReturningExecutors,
        new MappedShape<string, bool>(Scalars.OneOf("an image to return with", [NewImage, ImageOnDisk],
                adviseOn: _ => $"write '{NewImage}', or '{ImageOnDisk}' for the old one unless the new one is staged"),
            (word, _) => word is NewImage),
        "Under hcu, for an execution or verification node that returns from 'for' at or after the height. new-image: "
            + "its operator upgrades it first, so it applies the new rules to the blocks that it missed. "
            + "image-on-disk: unless the new image is staged, it catches up with the old one, stops at the height and "
            + "is upgraded.", defaultText: ImageOnDisk)
    {
        Assumption = Assumes.ReturnsWith,
        Alias = "returns-with",
        Label = "Returns with",
        Synonyms = ["image", "returns-on"],
    };

    public static readonly Field<StudyRestarts?> InStudy = new(Name, Applies.Always,
        StudyFormat.OrNone("{ every: 30m }",
        new Section<StudyRestarts?>("the restarts of a study", [StudyEvery, StudyFor, Nodes, ReturnsWith],
            BuildInStudy)),
        "Nodes crash at random times and restart with the image on disk, or stay offline for a set time.",
        defaultText: Field.None);

    private static readonly Field<SimDuration?> Every = new("every", Applies.Always, Interval,
        $"A node's mean time online between two restarts. {OncePerUpgrade}: each node goes offline once, and returns "
            + "at 'upgrade-height' or 'upgrade-time'.", isRequired: true)
    { Example = "30m" };

    private static readonly Field<SimDuration> For = new("for", Applies.Always,
        Scalars.Duration(new SimDuration(1), Month),
        "How long a node stays offline; no rollout or repair starts it earlier.")
    { DefaultInWords = "the 'downtime'" };

    private static readonly Field<Window> During = new("during", Applies.Always, WindowFormat.Shape,
        "When random restarts begin.")
    { DefaultInWords = "the whole run" };

    private static readonly Field<long> UpgradeHeight = new("upgrade-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000), "The first height under the new rules.");

    private static readonly Field<SimDuration> UpgradeTime = new("upgrade-time", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "Instead of 'upgrade-height': when the new rules are planned to take effect.");

    private static readonly Field<YamlScalar> Install = new("install", Applies.Always, ImageName.Shape,
        "The image that an execution or verification node gets before it returns at or after 'upgrade-height'.")
    { DefaultInWords = "the one on its disk" };

    public static readonly Field<WrittenRestarts> Key = new(Name, Applies.Always,
        new Section<WrittenRestarts>("the restarts of selected nodes",
            [Every, For, Nodes, During, UpgradeHeight, UpgradeTime, Install], Build),
        "Restarts of selected nodes, which may stay offline for a set time. Without 'for', offline nodes are "
            + "skipped.",
        defaultText: Field.None);

    /// <summary>Whether a value of <c>every</c> is <c>upgrade</c> rather than a duration.</summary>
    public static bool IsOncePerUpgrade(YamlNode? value) =>
        value is YamlScalar word && Suggestions.IsSame(word.Text, OncePerUpgrade);

    /// <summary>The value of <see cref="Key"/> for a study's restarts.</summary>
    /// <param name="during">When random restarts begin; null for the whole run.</param>
    /// <param name="activation">The first height or view under the new rules, and when it is planned.</param>
    public static YamlMapping ToYaml(
        StudyRestarts restarts, string? during, StrategySetup strategy, (long Height, SimDuration Time) activation)
    {
        // Other strategies upgrade all nodes in waves, which also reach the disk of a node that is offline.
        bool installsNewImage = restarts.ReturnsWithNewImage && strategy == StrategySetup.Hcu;
        bool isOncePerUpgrade = restarts.Every is null;
        bool hasHeight = installsNewImage || (isOncePerUpgrade && strategy.ActivatesAt == ActivationPoint.Height);
        return Yaml.Mapping(
            (Every.Key, (object?)restarts.Every ?? OncePerUpgrade),
            (For.Key, restarts.For),
            (Nodes.Key, restarts.Nodes?.Text),
            (During.Key, isOncePerUpgrade ? null : during),
            (UpgradeHeight.Key, hasHeight ? activation.Height : null),
            (UpgradeTime.Key, isOncePerUpgrade && !hasHeight ? activation.Time : null),
            (Install.Key, installsNewImage ? "new" : null));
    }

    private static SimDuration? ParseInterval(string text)
    {
        if (Suggestions.IsSame(text, OncePerUpgrade)) return null;
        return text.Any(char.IsDigit) ? RestoreFormat.Interval.Parse(text) : throw new FormatException(
            $"'{text}' is no time between restarts; write a duration such as 30m, or '{OncePerUpgrade}'");
    }

    private static StudyRestarts BuildInStudy(SectionReader section) => new(section.At,
        Every: section.GetOrDefault(StudyEvery, DefaultInterval),
        For: section.Has(StudyFor) ? section.Get(StudyFor) : null,
        Nodes: section.Node(Nodes) is { } text ? (section.Get(Nodes), text) : null)
    {
        ReturnsWithNewImage = section.GetOrDefault(ReturnsWith, OldPlanning.ReturnsWithNewImage),
        HasImpliedRate = section.Has(ReturnsWith) && !section.Has(StudyEvery) && !section.Has(StudyFor),
    };

    private static WrittenRestarts Build(SectionReader section)
    {
        bool isOncePerUpgrade = section.Get(Every) is null;
        if (isOncePerUpgrade
            && (!section.Has(For) || section.Has(During) || section.Has(UpgradeHeight) == section.Has(UpgradeTime)))
            throw section
                .Error($"'every: {OncePerUpgrade}' needs 'for' and either 'upgrade-height' or 'upgrade-time', and "
                + "takes no 'during'", Every);
        if (!isOncePerUpgrade && section.Has(UpgradeTime))
            throw section.Error($"'upgrade-time' applies only to 'every: {OncePerUpgrade}'; remove it", UpgradeTime);
        if (section.Has(Install) && !(section.Has(For) && section.Has(UpgradeHeight)))
            throw section.Error("'install' needs 'for' and 'upgrade-height'", Install);
        if (!isOncePerUpgrade && section.Has(UpgradeHeight) && !section.Has(Install))
            throw section.Error("random restarts use 'upgrade-height' only for 'install'; remove it", UpgradeHeight);
        RestartPlan plan = new(new NodeSet(0, []))
        {
            MeanUptime = section.Get(Every),
            Lasting = section.Has(For) ? section.Get(For) : null,
            UpgradeHeight = section.Has(UpgradeHeight) ? new Height((ulong)section.Get(UpgradeHeight)) : null,
            UpgradeTime = SimTime.Zero + section.GetOrDefault(UpgradeTime, SimDuration.Zero),
        };
        return new WrittenRestarts(
            section.At, section.GetOrDefault(Nodes, null!), section.GetOrDefault(Install, null!),
            plan with { During = section.GetOrDefault(During, plan.During) });
    }
}

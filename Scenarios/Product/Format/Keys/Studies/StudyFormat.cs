using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>upgrade-study</c> section: a short description of a release and its rollout, which the planner
/// expands into ordinary keys for each strategy. Nested keys are declared before the section that holds them, and
/// <see cref="Key"/> lists all of them.</summary>
internal static class StudyFormat
{
    public const long OneInMillionths = 1_000_000;

    public static readonly IReadOnlyList<StrategySetup> DefaultStrategies =
        [StrategySetup.Hcu, StrategySetup.ProtocolVersion, StrategySetup.Rolling];

    internal const string IntervalSliderStops = "1m 2m 3m 5m 10m 15m 20m 30m 1h 2h 4h 8h 24h 168h 720h none";
    internal const string TimeSliderStops = "1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 15m 20m 30m 1h 2h 4h 8h 24h";
    private const long PercentInMillionths = OneInMillionths / 100;

    private static readonly SimDuration Second = SimDuration.FromSeconds(1);

    private static readonly Field<IReadOnlyList<StrategySetup>> Strategies = new("strategies", Applies.Always,
        new MappedShape<IReadOnlyList<YamlScalar>, IReadOnlyList<StrategySetup>>(
            new ListShape<YamlScalar>("a list of at least one strategy",
                Scalars.WithPosition(Scalars.OneOf("a strategy",
                [.. StrategySetup.All.Select(setup => setup.Name)])), 1, 100), (names, _) => DistinctStrategies(names)),
        "The strategies to compare; each gets its own governance, images and rollout. A spork stops all nodes "
            + "at the time when the others are planned to activate.", defaultText: "[hcu, protocol-version, rolling]")
    {
        Gaps = [.. StrategyFormat.Kinds.SelectMany(kind => kind.Gaps)],
        Alias = "strategies",
        AppliesToOrderings = true,
        SweepRefusalAdvice = "list them under 'strategies' in 'upgrade-study'",
        Synonyms = ["strategy"],
    };

    internal static readonly Field<long> ChunksAffected = new("chunks-affected", Applies.WithExecutingRoles,
        ShareFormat.OfChunks,
        "Share of chunks whose result the new rules change.", defaultText: "1%")
    {
        Assumption = Assumes.ChangedChunks,
        Label = "Chunks affected",
        SliderStops = ShareFormat.ChunkSliderStops,
        Range = new("chunks-affected", "the share of affected chunks", Factor: 10, Order: 1),
        Synonyms = ["sensitivity", "sensitivities", "chance"],
    };

    private static readonly Field<StudyBug?> Bug = new("bug", Applies.InExecutingImage,
        OrNone("{ chunks-affected: 0.3% }", StudyBugFormat.Section), "A bug in the release.", defaultText: "none")
    { Assumption = Assumes.Bug, NoEstimateIf = bug => bug is not null };

    private static readonly Field<bool> IsPatchRelease = new("release", Applies.UnderBeacons,
        Choices.Define("a kind of release", [("minor", false), ("patch", true)]),
        "Which part of the version rises. Only 'max-version: exact' keeps a patch release from old blocks.",
        defaultText: "minor")
    { AppliesToOrderings = true };

    private static readonly Field<StudyChange> Change = new("change", Applies.Always,
        new Section<StudyChange>("the change",
        [ChunksAffected, ImageFormat.SystemChunk, ReplayLog.Key, DifferenceFormat.Key, IsPatchRelease, Bug,
            .. ReleaseCosts.Keys,
            ReleaseRules.Key],
        ReadChange)
        { Advice = KeyHints.ForEmptySection },
        "What the release changes. With 'switches' or 'flags', 'chunks-affected' defaults to 0%, and 'strategies' to "
            + "rolling.")
    { AppliesToOrderings = true };

    private static readonly Field[] RestoreKeys =
    [
        new Field<SimDuration>("every", Applies.Always, RestoreFormat.Interval,
            "Mean time between two restores of one node.", defaultText: "1h")
        {
            Assumption = Assumes.RestoreRate,
            Alias = "restores-every",
            Label = "Restore every",
            SliderStops = IntervalSliderStops,
            Range = new("restore-rate", "the restore rate", Factor: 10, Order: 2, RangeKind.Rate),
            CompressedIntervalName = "the time between restores",
        },
        new Field<(SimDuration, SimDuration)>("backup-age", Applies.Always, RestoreFormat.Ages,
            "Age of the backup, uniformly distributed over the range.", defaultText: "1m..6m")
        {
            Assumption = Assumes.BackupAge,
            Label = "Backup age",
            SliderStops = $"10s 30s {TimeSliderStops}",
            Range = new("backup-age", "the backup age", Factor: 10, Order: 3, RangeKind.BackupAge),
            CompressedIntervalName = "the oldest backup's age",
        },
    ];

    private static readonly Field<YamlMapping?> Restores = new("restores", Applies.Always,
        OrNone("{ every: 1h, backup-age: 1m..6m }",
        new Section<YamlMapping?>("the restores of a study", RestoreKeys, ReadRestores)),
        "Execution, verification and access nodes are restored from backups at random times, and keep their image.",
        defaultText: "none");

    private static readonly Field<long> JoinerShare = new("share", Applies.Always, ShareFormat.Share,
        "Share of each role's nodes that join during the run, at most 50%; at least one node per role.",
        defaultText: "10%")
    {
        Label = "Joining nodes",
        SliderStops = "none 5..50/5%",
        Range = new("joiners", "the number of joiners", Factor: 2, Order: 6, RangeKind.Joiners),
    };

    private static readonly Field<long> OnOldImage = new("on-old-image", Applies.Always, ShareFormat.Share,
        "Probability that a joiner arrives with the old image.", defaultText: "50%")
    {
        Assumption = Assumes.JoinersImage,
        Range = new("joiner-image", "the joiners' image", Factor: 1, Order: 7, RangeKind.Images),
    };

    private static readonly ScalarShape<SimDuration> Period =
        Scalars.Duration(Second, SimDuration.FromSeconds(360 * 86_400));

    private static readonly Field<SimDuration> JoinBefore = new("before", Applies.Always, Period,
        "How long before the planned activation the first joiners arrive. It must hold an epoch transition and the "
            + "longest rollout. Default: it follows from the longest rollout of any set.")
    { SharedBecause = "all sets share one schedule", NoEstimateIf = _ => true, Synonyms = ["lead"] };

    private static readonly Field<SimDuration> Observe = new("observe", Applies.Always, Period,
        "How long the divergence window stays open after the planned activation, which follows the last wave. "
            + "Default: it follows from the longest rollout and the slowest procedure of any set.")
    { SharedBecause = "all sets share one divergence window", NoEstimateIf = _ => true };

    private static readonly Field<StudyJoiners?> Joiners = new("joiners", Applies.Always,
        OrNone("{ share: 10%, on-old-image: 50% }",
        new Section<StudyJoiners?>("the joiners of a study", [JoinerShare, OnOldImage, JoinBefore], ReadJoiners)),
        "Nodes that bootstrap from a snapshot: half before the rollout, half after activation.", defaultText: "none");

    private static readonly Field[] OperatorKeys =
    [
        new Field<Quantiles>("downtime", Applies.WithDowntime, Distributions.OfLongDurations,
            "How long a node is offline for an upgrade, restart or restore.", defaultText: "10s")
        {
            Assumption = Assumes.Downtime,
            Label = "Node downtime",
            Range = new("downtime", "the downtime", Factor: 3, Order: 8),
            CompressionFloor = SimDuration.FromSeconds(10),
        },
        new Field<Quantiles>("swap-delay", Applies.WithSwaps, Distributions.OfLongDurations,
            "From the exit of a node that is too old to its start with the new image.", defaultText: "20s")
        {
            Assumption = Assumes.SwapDelay,
            Label = "Swap delay",
            Range = new("swap-delay", "the swap delay", Factor: 3, Order: 9),
            CompressionFloor = SimDuration.FromSeconds(20),
        },
    ];

    private static readonly Field<YamlMapping> Operators = new("operators", Applies.Always,
        new Section<YamlMapping>("the operators of a study", OperatorKeys, section => section.Only(OperatorKeys))
        {
            Advice = KeyHints.ForEmptySection,
            KeyAdvice = KeyHints.InStudy,
        },
        "Operator response times.");

    private static readonly Field<bool> OldImageStops = new("old-image-stops", Applies.UnderProtocolVersion,
        Choices.Define("a stop", [("at-activation", false), ("one-block-later", true)]),
        "Under protocol-version and when-ready. at-activation: the old image stops before the first block of the new "
            + "version. one-block-later: it can still execute that block, under the old rules, like a flow-go build "
            + "that can create the version but not decode it.", defaultText: "at-activation")
    { AppliesToOrderings = true };

    public static readonly Field<WrittenStudy> Key = new("upgrade-study", Applies.Always,
        new Section<WrittenStudy>("an upgrade study",
        [Strategies, Change, StudyRolloutFormat.Key, RestartFormat.InStudy, Restores, Joiners, Operators,
            CompressionFormat.InStudy, RareCauseFormat.Key, OldImageStops, MaxVersionFormat.InStudy, OrderingFormat.Key,
            RunbookFormat.InStudy, HaltRiskFormat.Key, RealTimeFormat.InStudy, Observe,
            .. ProcedureFormat.Keys, SporkFormat.InStudy], Build)
        {
            Advice = KeyHints.ForEmptySection,
            KeyAdvice = KeyHints.InStudy,
        },
        "How often do nodes diverge under each strategy? Expands into 'epoch', 'protocol', 'upgrade', 'duration', "
            + "and 'grid' or 'sets'; 'flowsim plan FILE --expand' prints the result.");

    /// <summary>The <c>upgrade-study</c> key in a set.</summary>
    public static readonly Field<YamlNode> InSet = new(Key.Key, Applies.Always, new UnreadShape(Key.Shape),
        "Overrides the scenario's 'upgrade-study' key by key, except 'time-compression', 'rare-cause', 'observe' and "
            + "'joiners.before'. Every set runs under each of its strategies, with one divergence window for all.");

    /// <summary>The <c>upgrade-study</c> key in a condition or assumption variant.</summary>
    public static readonly Field<YamlNode> InVariant = new(Key.Key, Applies.Always, new UnreadShape(Key.Shape),
        "Overrides the scenario's 'upgrade-study' key by key, except 'strategies', 'time-compression', 'rare-cause', "
            + "'observe', 'joiners.before' and 'orderings'. A set's own keys take precedence, unless "
            + "'overrides-sets' is true.");

    private static StudyChange ReadChange(SectionReader section) =>
        new(section.GetOrDefault(ChunksAffected, DefaultChunksAffected(section)), section.GetOrDefault(Bug, null))
        {
            Rules = ReleaseRules.Read(section),
            Costs = ReleaseCosts.Of(section),
            Difference = section.GetOrDefault(DifferenceFormat.Key, default),
            IsPatch = section.GetOrDefault(IsPatchRelease, false),
            Log = section.Has(ReplayLog.Key) ? section.GetWithPosition(ReplayLog.Key) : null,
            ChangesSystemChunk = section.GetOrDefault(ImageFormat.SystemChunk, false),
        };

    /// <summary>A release with consensus rules, switches or flags changes no chunks by default.</summary>
    private static long DefaultChunksAffected(SectionReader change) =>
        ReleaseRules.Read(change) is not null || ReleaseCosts.SwitchKeys.Any(change.Has) ? 0 : PercentInMillionths;

    private static IReadOnlyList<StrategySetup> DefaultStrategiesFor(StudyChange change) => change switch
    {
        { Rules: not null } => ReleaseRules.DefaultStrategies,
        { Costs.Switches: not null } => [StrategySetup.Rolling],
        _ => DefaultStrategies,
    };

    private static WrittenStudy Build(SectionReader section)
    {
        YamlMapping empty = new(section.At, []);
        YamlMapping operators = WithDefaults(section.GetOrDefault(Operators, empty), OperatorKeys);
        OperatorFormat.Section.Read(operators); // Only validates; the expansion copies the YAML.
        StudyChange change = section.GetOrDefault(Change, Change.Read(empty));
        // Readers of these keys take a missing share for the declared default, 1%, so write a share of 0 explicitly.
        YamlMapping keys = section.Only(Key.Shape.Fields);
        if (change.ChunksAffected == 0) keys = keys.Put(Yaml.At(section.At, "0%"), Change.Key, ChunksAffected.Key);
        return ReleaseRules.ValidateStrategies(new WrittenStudy(section.At,
            section.GetOrDefault(Strategies, DefaultStrategiesFor(change)),
            change, section.GetOrDefault(StudyRolloutFormat.Key, StudyRolloutFormat.Key.Read(empty)),
            section.GetOrDefault(RestartFormat.InStudy, null), section.GetOrDefault(Restores, null),
            section.GetOrDefault(Joiners, null), operators)
        {
            ScenarioKeys = Yaml.Mapping((Key.Key, keys)),
            RareCause = section.GetOrDefault(RareCauseFormat.Key, null!),
            Orderings = section.GetOrDefault(OrderingFormat.Key, null!),
            ObservationTime = section.Has(Observe) ? section.Get(Observe) : null,
            Procedure = ProcedureFormat.Read(section),
            SporkPreparation = section.GetOrDefault(SporkFormat.InStudy, Upgrades.SporkPlan.DefaultPreparation),
            Runbook = section.GetOrDefault(RunbookFormat.InStudy, null),
            CountsCriticalChunks = HaltRiskFormat.UsesCriticalChunks(section),
            IsRealAroundHeight = section.GetOrDefault(RealTimeFormat.InStudy, !OldPlanning.HasRealTimeThroughout),
            Flips = OldPlanning.FlipsAtHeight ? Upgrades.FlagFlip.AtHeight : Upgrades.FlagFlip.WhenKnown,
            OldImageStopsLate = section.GetOrDefault(OldImageStops, false),
            MaxVersionCap = section.GetOrDefault(MaxVersionFormat.InStudy, VersionCap.None),
            Compression = section.GetOrDefault(CompressionFormat.InStudy, null) is { } factor
                ? ((int)factor, section.Node(CompressionFormat.InStudy)!.At)
                : null,
        });
    }

    /// <summary>A section, or the word <c>none</c> for null.</summary>
    internal static EitherShape<T?> OrNone<T>(
        string example, Section<T?> section, Func<string, string?>? adviceOnWord = null)
    {
        string expected = $"a mapping such as {example}, or 'none'";
        ScalarShape<string> none = Scalars.OneOf("a mapping", ["none"],
            adviseOn: text => adviceOnWord?.Invoke(text) ?? $"write for instance {example}, or 'none'");
        return new EitherShape<T?>(
            expected, scalar: new MappedShape<string, T?>(none, (_, _) => default), list: null, mapping: section)
        { InReference = "a mapping, or 'none'" };
    }

    private static List<StrategySetup> DistinctStrategies(IReadOnlyList<YamlScalar> names)
    {
        List<StrategySetup> setups = [];
        foreach (YamlScalar name in names)
        {
            StrategySetup setup = StrategySetup.All.First(strategySetup => strategySetup.Name == name.Text);
            if (setups.Contains(setup)) throw name.At.Error($"'{name.Text}' is listed twice; remove one");
            setups.Add(setup);
        }

        return setups;
    }

    private static YamlMapping ReadRestores(SectionReader section)
    {
        YamlMapping restores = WithDefaults(section.Only(RestoreKeys), RestoreKeys);
        RestoreFormat.Section.Read(restores); // Only validates.
        return restores;
    }

    private static StudyJoiners? ReadJoiners(SectionReader section)
    {
        StudyJoiners joiners = new(section.GetOrDefault(JoinerShare, 10 * PercentInMillionths),
            section.GetOrDefault(OnOldImage, 50 * PercentInMillionths))
        {
            Before = section.Node(JoinBefore) is { } before ? (section.Get(JoinBefore), before.At) : null,
        };
        if (joiners.Share > 50 * PercentInMillionths)
            throw section.Error("joiners count among 'nodes', and the others must run the network until they arrive; "
                + "write at most 50%", JoinerShare);
        return joiners.Share > 0 ? joiners : null;
    }

    /// <summary>A section in which each omitted key is written out with its declared default.</summary>
    private static YamlMapping WithDefaults(YamlMapping written, Field[] keys) =>
        keys.Aggregate(written, (filled, field) => filled.With(field.Key,
            filled.Find(field.Key) ?? new YamlScalar(written.At, field.Default!, IsQuoted: false)));
}

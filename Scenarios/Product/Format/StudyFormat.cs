using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>An <c>upgrade-study</c> as written, with its defaults. Shares are in millionths.</summary>
/// <param name="Strategies">The strategies to compare.</param>
/// <param name="Change">What the release changes.</param>
/// <param name="Rollout">How nodes receive the release.</param>
/// <param name="RestartsEvery">Mean time between two restarts of a node; null for none.</param>
/// <param name="Restores">The low-level <c>restores</c> section; null for none.</param>
/// <param name="Joiners">The new nodes; null for none.</param>
/// <param name="Operators">The low-level <c>operators</c> section with the downtime and the swap delay.</param>
internal sealed record WrittenStudy(
    Place At, IReadOnlyList<StrategySetup> Strategies, StudyChange Change, StudyRollout Rollout,
    SimDuration? RestartsEvery, YamlMapping? Restores, StudyJoiners? Joiners, YamlMapping Operators)
{
    /// <summary>The rare event by which seeds are stratified; null for unstratified seeds.</summary>
    public WrittenRareCause? RareCause { get; init; }

    /// <summary>The settings for enumerating event orderings; null to sample upgrades at random.</summary>
    public WrittenOrderings? Orderings { get; init; }

    /// <summary>The factor of <c>time-compression</c>, and where it is written; null for <c>auto</c>.</summary>
    public (int Factor, Place At)? Compression { get; init; }

    /// <summary>
    /// Whether the old image stops one block late: it still executes the first block of a new protocol version, under
    /// the old rules.
    /// </summary>
    public bool StopsLate { get; init; }

    /// <summary>The kind of maximum version on the <c>hcu</c> boundary.</summary>
    public VersionCap Cap { get; init; }

    /// <summary>Whether the study includes <c>hcu</c> with a maximum version.</summary>
    public bool IsCapped => Cap != VersionCap.None && Strategies.Contains(StrategySetup.Hcu);

    public required StudyProcedure Procedure { get; init; }

    /// <summary>How operators recover; null if they do not.</summary>
    public WrittenRunbook? Runbook { get; init; }

    /// <summary>
    /// Whether the study includes <c>hcu</c> with verification nodes that operators restart, as in flow-go.
    /// </summary>
    public bool SwapsVerifiers => (Orderings?.SwapsVerifiers ?? Procedure.ByOperatorAt is not null)
        && Strategies.Contains(StrategySetup.Hcu);

    /// <summary>
    /// Whether the study includes <c>hcu</c> with nodes that run the new image before the upgrade height.
    /// </summary>
    public bool HasEarlyNodes => Procedure.Early is not null && Strategies.Contains(StrategySetup.Hcu);

    public Upgrades.RestoreRate? RestoreRate => Restores is null ? null : RestoreFormat.Section.Read(Restores).Rate;
}

/// <summary>What a study's release changes.</summary>
/// <param name="ChunksAffected">The share of chunks whose result the new rules change.</param>
/// <param name="Bug">The bug in the release; null for none.</param>
internal sealed record StudyChange(long ChunksAffected, StudyBug? Bug)
{
    /// <summary>The new image's processing costs and start-up time.</summary>
    public ReleaseCosts Costs { get; init; } = ReleaseCosts.None;

    /// <summary>The new image's consensus rules, as written; null for none.</summary>
    public YamlMapping? Rules { get; init; }

    /// <summary>What differs in an affected chunk: state, events or registers.</summary>
    public Difference Difference { get; init; }

    /// <summary>Whether the release raises only the patch number.</summary>
    public bool IsPatch { get; init; }
}

/// <summary>A bug in a study's release.</summary>
/// <param name="ChunksAffected">The share of chunks that trigger the bug.</param>
/// <param name="Effect">A value of <c>effect</c> in an image's <c>bugs</c>.</param>
/// <param name="Difference">How an affected chunk differs.</param>
internal sealed record StudyBug(long ChunksAffected, string Effect, Difference Difference);

/// <summary>How a study's release reaches the nodes.</summary>
/// <param name="Due">The cumulative share of each role after each wave; the last is 100%.</param>
/// <param name="Over">The time for all waves, and where it is written; null for the default.</param>
/// <param name="CrossesSwitchover">Whether an epoch ends halfway through the rollout.</param>
/// <param name="MaxOffline">The share of a role that the rollout may take offline; null for the default.</param>
/// <param name="Never">The probability that a node misses its wave.</param>
internal sealed record StudyRollout(
    IReadOnlyList<long> Due, (SimDuration Time, Place At)? Over, bool CrossesSwitchover, long? MaxOffline, long Never)
{
    /// <summary>How long before activation the new image is on every disk; null if it comes with the restart.</summary>
    public SimDuration? Staged { get; init; }

    /// <summary>The nodes upgraded before the first wave; null for none.</summary>
    public StudyCanary? Canary { get; init; }
}

/// <summary>The nodes that join during a study.</summary>
/// <param name="Share">The share of each role that joins.</param>
/// <param name="OnOldImage">The probability that a joiner has the old image.</param>
internal sealed record StudyJoiners(long Share, long OnOldImage);

/// <summary>The <c>upgrade-study</c> section.</summary>
internal static class StudyFormat
{
    public const long Everything = 1_000_000;

    public static readonly IReadOnlyList<StrategySetup> UsualStrategies =
        [StrategySetup.Hcu, StrategySetup.ProtocolVersion, StrategySetup.Rolling];

    private const long Percent = Everything / 100;
    private const string Switchover = "epoch-switchover";

    private static readonly SimDuration Second = SimDuration.FromSeconds(1);
    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    /// <summary>Parses a percentage, or a fraction below 1. A bare <c>1</c> is rejected as ambiguous.</summary>
    internal static readonly ScalarShape<long> Share = new("a share such as 1% or 0.01", ParseShare,
        () => new JsonObject
        {
            ["anyOf"] = new JsonArray(Scalars.Percent.Schema(isPartial: false),
                new JsonObject { ["type"] = "number", ["minimum"] = 0, ["maximum"] = 0.999999 }),
        });

    private static readonly ScalarShape<long> ChunkShare =
        new(Share.Expected, ParseShare, () => Share.Schema(isPartial: false))
        {
            Advice = node => node is YamlList { Items.Count: > 1 }
                ? "to compare several shares, write them beside 'upgrade-study', as in "
                    + "'sweep: { chunks-affected: [0.1%, 1%] }'"
                : null,
        };

    private static readonly Field<IReadOnlyList<StrategySetup>> Strategies = new("strategies",
        new MappedShape<IReadOnlyList<YamlScalar>, IReadOnlyList<StrategySetup>>(
            new ListShape<YamlScalar>("a list of at least one strategy", Scalars.Placed(Scalars.OneOf("a strategy",
                [.. StrategyFormat.Kinds.Select(kind => kind.Name)])), 1, 100), (names, _) => SetupsOf(names)),
        "The strategies to compare; each gets its own governance, images and rollout. A study cannot plan "
            + "spork. Default [hcu, protocol-version, rolling].")
    {
        Synonyms = ["strategy"],
    };

    private static readonly Field<long> Changed = new("chunks-affected", ChunkShare,
        "Share of chunks whose result the new rules change. Default 1%.")
    {
        Synonyms = ["sensitivity", "sensitivities", "chance"],
    };

    private static readonly Field<long> Triggered = new("chunks-affected", ChunkShare,
        "Share of chunks that trigger the bug, before and after activation.", true)
    {
        Synonyms = ["chance", "sensitivity"],
        Example = "0.3%",
    };

    private static readonly Field<string> Effect = new("effect", Scalars.OneOf("an effect", BugFormat.EffectNames),
        "wrong-result: the same incorrect result at all nodes with the new image. random-result: a different one at "
            + "each node. crash: the process exits. Default wrong-result.");

    private static readonly Field<StudyBug?> Bug = new("bug", OrNone("{ chunks-affected: 0.3% }",
        new Section<StudyBug?>("a bug in the release", [Triggered, Effect, DifferenceFormat.Key],
            at => new StudyBug(at.Get(Triggered), at.Or(Effect, BugFormat.EffectNames[0]),
                DifferenceFormat.OfBug(at, at.Or(Effect, "") is "crash")))),
        "A bug in the new image. Default none.");

    internal static readonly Field<bool> Release = new("release",
        Choices.Of("a kind of release", [("minor", false), ("patch", true)]),
        "Which part of the version rises. Only 'max-version: exact' keeps a patch release from old blocks. Default "
            + "minor.");

    private static readonly Field<StudyChange> Change = new("change", new Section<StudyChange>("the change",
        [Changed, DifferenceFormat.Key, Release, Bug, .. ReleaseCosts.Keys, ReleaseRules.Key],
        at => new StudyChange(at.Or(Changed, ReleaseRules.Of(at) is null ? Percent : 0), at.Or(Bug, null))
        {
            Rules = ReleaseRules.Of(at),
            Costs = ReleaseCosts.Of(at),
            Difference = at.Or(DifferenceFormat.Key, default),
            IsPatch = at.Or(Release, false),
        })
    { Advice = KeyHints.Empty },
        "What the release changes.");

    private static readonly Field<IReadOnlyList<long>> Waves = new("waves", StudyWaveFormat.Shape,
        "The share of each role that each wave adds, or a number of equal waves. Default [25%, 40%, rest].");

    private static readonly Field<SimDuration> Over = new("over", Scalars.Duration(Second, Month),
        "The time for all waves; each gets an equal part. Default 3m, or as long as the waves need.");

    private static readonly Field<string> Across = new("across", Scalars.OneOf("an event", [Switchover, "none"]),
        "epoch-switchover: an epoch ends halfway through the rollout. Default none.");

    private static readonly Field<long> MaxOffline = new("max-offline", Share,
        "Share of a role's weight that the rollout takes offline at a time; at least one node. Default 25%.");

    private static readonly Field<long> Never = new("never", Share,
        "Probability that a node misses its wave and still runs the old image at activation. Default 0%.");

    private static readonly Field<SimDuration> Staged = new("staged", Scalars.Duration(SimDuration.Zero, Month),
        "How long before activation the new image is put on the disk of every node, so that a restart or a restore "
            + "starts it early. Default 0s: not staged, so a node gets the image only when it is upgraded.")
    {
        Synonyms = ["lead", "stage", "staging"],
    };

    private static readonly Field<StudyRollout> Rollout = new("rollout",
        new Section<StudyRollout>("the rollout of a study",
            [Waves, Over, Across, MaxOffline, Never, Staged, CanaryFormat.Key], RolloutOf)
        {
            Advice = KeyHints.Empty,
        },
        "How nodes get the new image before activation.");

    private static readonly Field<SimDuration> RestartEvery = new("every", RestoreFormat.Interval,
        "Mean time between two restarts of one node. Default 30m.");

    private static readonly Field<SimDuration?> Restarts = new("restarts", OrNone("{ every: 30m }",
        new Section<SimDuration?>("the restarts of a study", [RestartEvery],
            at => at.Or(RestartEvery, SimDuration.FromSeconds(1_800)))),
        "Nodes of all roles crash at random times and restart with the image on disk. Default none.");

    private static readonly Field[] RestoreKeys =
    [
        new Field<SimDuration>("every", RestoreFormat.Interval,
            "Mean time between two restores of one node. Default 1h."),
        new Field<(SimDuration, SimDuration)>("backup-age", RestoreFormat.Ages,
            "Age of the backup, uniformly distributed over the range. Default 1m..6m."),
    ];

    private static readonly Field<YamlMapping?> Restores = new("restores", OrNone("{ every: 1h, backup-age: 1m..6m }",
        new Section<YamlMapping?>("the restores of a study", RestoreKeys, RestoresOf)),
        "Execution, verification and access nodes are restored from backups at random times, and keep their image. "
            + "Default none.");

    private static readonly Field<long> JoinerShare = new("share", Share,
        "Share of each role's nodes that join during the run, at most 50%; at least one node per role. Default 10%.");

    private static readonly Field<long> OnOldImage = new("on-old-image", Share,
        "Probability that a joiner arrives with the old image. Default 50%.");

    private static readonly Field<StudyJoiners?> Joiners = new("joiners", OrNone("{ share: 10%, on-old-image: 50% }",
        new Section<StudyJoiners?>("the joiners of a study", [JoinerShare, OnOldImage], JoinersOf)),
        "Nodes that bootstrap from a snapshot: half before the rollout, half after activation. Default none.");

    private static readonly Field[] OperatorKeys =
    [
        new Field<Quantiles>("downtime", Distributions.OfLongDurations,
            "How long a node is offline for an upgrade, restart or restore. Default 10s."),
        new Field<Quantiles>("swap-delay", Distributions.OfLongDurations,
            "From the exit of a node that is too old to its start with the new image. Default 20s."),
    ];

    private static readonly Field<YamlMapping> Operators = new("operators",
        new Section<YamlMapping>("the operators of a study", OperatorKeys, at => at.Only(OperatorKeys))
        {
            Advice = KeyHints.Empty,
            KeyAdvice = KeyHints.InStudy,
        },
        "Operator response times.");

    private static readonly Field<bool> OldImageStops = new("old-image-stops",
        Choices.Of("a stop", [("at-activation", false), ("one-block-later", true)]),
        "Under protocol-version and when-ready. at-activation: the old image stops before the first block of the new "
            + "version. one-block-later: it can still execute that block, under the old rules, like a flow-go build "
            + "that can create the version but not decode it. Default at-activation.");

    public static readonly Field<WrittenStudy> Key = new("upgrade-study", new Section<WrittenStudy>("an upgrade study",
        [Strategies, Change, Rollout, Restarts, Restores, Joiners, Operators, CompressionFormat.InStudy,
            RareCauseFormat.Key, OldImageStops, MaxVersionFormat.InStudy, OrderingFormat.Key, RunbookFormat.InStudy,
            .. ProcedureFormat.Keys], Build)
    {
        Advice = KeyHints.Empty,
        KeyAdvice = KeyHints.InStudy,
    },
        "How often do nodes diverge under each strategy? Expands into 'epoch', 'protocol', 'upgrade', 'duration', "
            + "and 'grid' or 'sets'; 'flowsim plan FILE --expand' prints the result.");

    /// <summary>The <c>upgrade-study</c> key in a set.</summary>
    public static readonly Field<YamlNode> InSet = new(Key.Key, new UnreadShape(Key.Shape),
        "Overrides the scenario's 'upgrade-study' key by key, except 'time-compression' and 'rare-cause'. Every set "
            + "runs under each of its strategies, with one divergence window for all.");

    /// <summary>The <c>upgrade-study</c> key in a condition or assumption variant.</summary>
    public static readonly Field<YamlNode> InWorld = new(Key.Key, new UnreadShape(Key.Shape),
        "Overrides the scenario's 'upgrade-study' key by key, except 'strategies', 'time-compression', 'rare-cause' "
            + "and 'orderings'. A set's own keys take precedence, unless 'overrides-sets' is true.");

    private static WrittenStudy Build(Values at)
    {
        YamlMapping nothing = new(at.At, []);
        YamlMapping operators = Completed(at.Or(Operators, nothing), ("downtime", "10s"), ("swap-delay", "20s"));
        OperatorFormat.Section.Read(operators);
        StudyChange change = at.Or(Change, Change.Read(nothing));
        return ReleaseRules.Checked(new WrittenStudy(at.At,
            at.Or(Strategies, change.Rules is null ? UsualStrategies : ReleaseRules.UsualStrategies),
            change, at.Or(Rollout, Rollout.Read(nothing)),
            at.Or(Restarts, null), at.Or(Restores, null), at.Or(Joiners, null), operators)
        {
            RareCause = at.Or(RareCauseFormat.Key, null!),
            Orderings = at.Or(OrderingFormat.Key, null!),
            Procedure = ProcedureFormat.Of(at),
            Runbook = at.Or(RunbookFormat.InStudy, null),
            StopsLate = at.Or(OldImageStops, false),
            Cap = at.Or(MaxVersionFormat.InStudy, VersionCap.None),
            Compression = at.Or(CompressionFormat.InStudy, null) is { } factor
                ? ((int)factor, at.Node(CompressionFormat.InStudy)!.At)
                : null,
        });
    }

    /// <summary>A section, or the word <c>none</c> for null.</summary>
    internal static EitherShape<T?> OrNone<T>(string example, Section<T?> section)
    {
        string expected = $"a mapping such as {example}, or 'none'";
        return new EitherShape<T?>(expected, new MappedShape<string, T?>(
            Scalars.OneOf("a mapping", ["none"], meant: _ => $"write for instance {example}, or 'none'"),
            (_, _) => default), null, section);
    }

    private static List<StrategySetup> SetupsOf(IReadOnlyList<YamlScalar> names)
    {
        List<StrategySetup> setups = [];
        foreach (YamlScalar name in names)
        {
            StrategySetup setup = StrategySetup.All.FirstOrDefault(one => one.Name.Equals(name.Text,
                    StringComparison.Ordinal))
                ?? throw name.At.Error($"a study cannot plan '{name.Text}': it has no activation height or view that "
                    + "the other strategies could share; write it as a scenario with an 'upgrade' section, or choose "
                    + $"from {string.Join(", ", StrategySetup.All.Select(one => one.Name))}");
            if (setups.Contains(setup)) throw name.At.Error($"'{name.Text}' is listed twice; remove one");
            setups.Add(setup);
        }

        return setups;
    }

    private static StudyRollout RolloutOf(Values at) => at.Or(Never, 0) == Everything
        ? throw at.Error("with 'never: 100%' there is no rollout; write less", Never)
        : new StudyRollout(at.Or(Waves, [25 * Percent, 65 * Percent, Everything]),
            at.Node(Over) is { } over ? (at.Get(Over), over.At) : null, at.Or(Across, "") is Switchover,
            at.Has(MaxOffline) ? at.Get(MaxOffline) : null, at.Or(Never, 0))
        {
            Staged = at.Or(Staged, SimDuration.Zero) > SimDuration.Zero ? at.Get(Staged) : null,
            Canary = at.Or(CanaryFormat.Key, null),
        };

    private static YamlMapping RestoresOf(Values at)
    {
        YamlMapping restores = Completed(at.Only(RestoreKeys), ("every", "1h"), ("backup-age", "1m..6m"));
        RestoreFormat.Section.Read(restores);
        return restores;
    }

    private static StudyJoiners? JoinersOf(Values at)
    {
        StudyJoiners joiners = new(at.Or(JoinerShare, 10 * Percent), at.Or(OnOldImage, 50 * Percent));
        return joiners.Share > 50 * Percent
            ? throw at.Error("joiners count among 'nodes', and the others must run the network until they arrive; "
                + "write at most 50%", JoinerShare)
            : joiners.Share > 0 ? joiners : null;
    }

    private static YamlMapping Completed(YamlMapping written, params (string Key, string Value)[] defaults) =>
        defaults.Aggregate(written, (all, one) =>
            all.With(one.Key, all.Find(one.Key) ?? new YamlScalar(written.At, one.Value, false)));

    private static long ParseShare(string text)
    {
        if (Numeral.Plain(text) is { } plain
            && decimal.TryParse(plain, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal fraction)
            && fraction is >= 0 and < 1)
            return decimal.IsInteger(fraction * Everything)
                ? (long)(fraction * Everything)
                : throw new FormatException($"{text} is too precise; the smallest step is 0.0001%, one in a million");
        return Scalars.Percent.Parse(text);
    }
}

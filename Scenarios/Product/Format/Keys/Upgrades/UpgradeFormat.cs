using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>upgrade</c> section: which software nodes run, and how it changes.</summary>
internal static class UpgradeFormat
{
    private static readonly Field<IReadOnlyList<WrittenImage>> Images = new("images", Applies.Always,
        new ListShape<WrittenImage>("a list of at least one image", ImageFormat.Section, 1, 100),
        "The builds of the node software. All nodes start with the first, unless 'initial' assigns another.",
        isRequired: true);

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "The name of the image.", isRequired: true);

    private static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes that start with it.", isRequired: true);

    private static readonly Field<long> InitialChance = new("chance", Applies.Always, Scalars.Percent,
        "Probability that each of these nodes starts with it, drawn per node and seed.")
    { DefaultInWords = "100%" };

    private static readonly Field<IReadOnlyList<WrittenInitial>> Initial = new("initial", Applies.Always,
        new ListShape<WrittenInitial>("a list of images with their nodes", new Section<WrittenInitial>(
            "an initial image", [Image, Nodes, InitialChance],
            section => new WrittenInitial(section.Get(Image), section.Get(Nodes))
            {
                ChancePerMillion = section.Has(InitialChance) ? section.Get(InitialChance) : null,
            }), 0, 1_000),
        "Nodes that start with an image other than the first. If two entries select a node, the last applies.");

    private static readonly Field<SimDuration> At = new("at", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)), "When the image is released.",
        isRequired: true);

    private static readonly Field<IReadOnlyList<WrittenRelease>> Releases = new("releases", Applies.Always,
        new ListShape<WrittenRelease>("a list of releases", new Section<WrittenRelease>("a release", [Image, At],
            section => new WrittenRelease(section.Get(Image), section.Node(At)!.At, SimTime.Zero + section.Get(At))), 0,
            1_000),
        "When images are released. A node that exits as outdated gets the newest release at that time, skipping any in "
        + "between, unless an image staged on its disk meets the requirement that stopped it.");

    private static readonly Field<IReadOnlyList<WrittenRollout>> Rollouts = new("rollouts", Applies.Always,
        new ListShape<WrittenRollout>("a list of rollouts", RolloutFormat.Section, 0, 1_000),
        "Planned rollouts of images to nodes.");

    private static readonly Field<IReadOnlyList<WrittenAct>> Mistakes = new("mistakes", Applies.Always,
        new ListShape<WrittenAct>("a list of actions", ActFormat.Section, 0, 1_000),
        "Operator actions outside any rollout.");

    private static readonly Field<(IReadOnlyList<WrittenRecovery>? Scripts, WrittenRunbook? Runbook)> Recovery =
        new(RunbookFormat.Key, Applies.Always, RunbookFormat.RunbookOrScripts(
            new ListShape<WrittenRecovery>("a list of incident recoveries", RecoveryFormat.Section, 0, 3)),
        "How operators respond to incidents: a list of scripted recoveries, or the runbook as in an 'upgrade-study'. "
        + "With a recovery, the impact of an incident does not depend on the length of the run.");

    private static readonly Field<WrittenOperator> Operators = new("operators", Applies.Always, OperatorFormat.Section,
        "Restart times and operator response times.");

    private static readonly Field<IReadOnlyList<WrittenSpecified>> Specified = new("specified", Applies.Always,
        SpecifiedFormat.Shape,
        "Which image defines the correct execution result from which height or version on, for counting divergence; "
        + "before that, the first image does.")
    { DefaultInWords = "the upgrades that the chain accepts from governance, or else the first image throughout" };

    private static readonly Field<bool> HasNetworkReference = new("reference", Applies.Always,
        Choices.Define("a reference", [("specified", false), ("network", true)]),
        "What defines the correct result. specified: the rules under 'specified'. network, under 'rolling' only: "
        + "the rules of the sealed result, or of the largest group of execution nodes at a height that is never "
        + "sealed.")
    { DefaultInWords = "network where it is allowed and an image has 'behaviours', or else specified" };

    private static readonly Field<bool> DrawsChunksByHeight = new("affected-chunks", Applies.Always,
        Choices.Define("a way to draw chunks", [("by-block", false), ("by-height", true)]),
        "How the chunks that behaviours and bugs affect are drawn. by-block: by the block's ID. by-height: by "
        + "height and chunk index, so that all sets of a seed meet the same ones.")
    { DefaultInWords = "by-block" };

    public static readonly Section<WrittenUpgrade> Section = SectionOf(StrategyFormat.Kinds);

    public static Section<WrittenUpgrade> SectionOf(IReadOnlyList<StrategyKind> strategies)
    {
        Field<WrittenStrategy> strategy = new("strategy", Applies.Always, StrategyFormat.SectionOf(strategies),
            "How the upgrade is coordinated.");
        return new Section<WrittenUpgrade>("upgrade",
            [
                Images, strategy, Initial, Releases, Rollouts, Mistakes, Recovery, Operators, Specified,
                HasNetworkReference,
                DrawsChunksByHeight, HaltRiskFormat.Key, RealTimeFormat.Key, DrainFormat.Key, LateFormat.Key,
                OwnProcedureFormat.Settings,
            ],
            section => Build(section, section.GetOrDefault(strategy, StrategyFormat.Default(section.At))))
        {
            KeyAdvice = KeyHints.InUpgrade,
        };
    }

    private static WrittenUpgrade Build(SectionReader section, WrittenStrategy strategy)
    {
        List<WrittenImage> images = [];
        foreach (WrittenImage image in section.Get(Images))
        {
            if (images.Exists(other => other.Name.Text == image.Name.Text))
                throw image.Name.At.Error($"two images are called '{image.Name.Text}'; rename one");
            images.Add(image);
        }

        WrittenUpgrade upgrade = new(section.At, images, strategy,
            section.GetOrDefault(Initial, []), section.GetOrDefault(Releases, []),
            RolloutFormat.Link(section.GetOrDefault(Rollouts, [])), section.GetOrDefault(Mistakes, []),
            section.GetOrDefault(Operators,
                new WrittenOperator(OperatorSpec.Assumed, RoleKeyPositions: [], AsleepAt: null, MigrationAt: null)),
            section.GetOrDefault(Specified, []))
        {
            Recoveries = section.GetOrDefault(Recovery, default).Scripts ?? [],
            DrawsChunksByHeight = section.GetOrDefault(DrawsChunksByHeight, false),
            RealTime = section.GetOrDefault(RealTimeFormat.Key, null!),
            CountsCriticalChunks = section.GetOrDefault(HaltRiskFormat.Key, false),
            Drain = section.GetOrDefault(DrainFormat.Key, null),
            Late = section.GetOrDefault(LateFormat.Key, null),
            ProcedureSettings = section.GetOrDefault(OwnProcedureFormat.Settings, []),
        };
        upgrade = upgrade with
        {
            HasNetworkReference = section.GetOrDefault(HasNetworkReference, LeavesRulesToNetwork(upgrade)),
        };
        if (upgrade.HasNetworkReference && upgrade.Strategy is not RollingUpgrade)
            throw section
                .Error($"under '{strategy.Name}' the plan says where the rules change; 'reference: network' is for "
                + "'rolling' only, so remove it", HasNetworkReference);
        if (upgrade.HasNetworkReference && upgrade.Specified.Count > 0)
            throw section.Error("'reference: network' and 'specified' both define the correct result; remove one",
                HasNetworkReference, Specified);
        if (upgrade.Strategy.Spork is not null && upgrade.Rollouts.Count + upgrade.Releases.Count > 0)
            throw section.Error("a spork upgrades all nodes at once; remove 'rollouts' and 'releases'", Rollouts,
                Releases);
        foreach (WrittenRollout rollout in upgrade.Rollouts)
        {
            int image = ImageName.IndexOf(rollout.Image, upgrade.Images);
            if (rollout.Wrong is { } wrong && ImageName.IndexOf(wrong, upgrade.Images) == image)
                throw wrong.At.Error(
                    $"'{wrong.Text}' is the intended image of this rollout; name a different one under 'wrong'");
        }

        if (section.GetOrDefault(Recovery, default).Runbook is not { } runbook) return upgrade;
        if (images.Find(image => image.StartFailure is not null) is { StartFailure.At: var failure })
            throw failure.Error("the runbook has no step for an image that fails to start; write a 'recovery' of your "
                + "own with 'when: node-failure'");
        return RunbookFormat.Attach(upgrade, runbook);
    }

    /// <summary>Whether the execution rules can change at a height that the plan does not fix.</summary>
    private static bool LeavesRulesToNetwork(WrittenUpgrade upgrade) => !OldPlanning.SpecifiesRollingRules
        && upgrade is { Strategy: RollingUpgrade, Specified: [] }
        && upgrade.Images.Any(image => image.Behaviours.Count > 0);
}

/// <summary>The parsed <c>upgrade</c> section, with node selectors not yet resolved.</summary>
/// <param name="WrittenImages">The images as written, with source positions; runs use <see cref="Images"/>.</param>
/// <param name="Initial">Initial images; unlisted nodes start with the first image.</param>
/// <param name="Acts">Operator actions outside rollouts.</param>
/// <param name="WrittenOperator">Operator response times.</param>
/// <param name="Specified">Which image defines the correct result, by height or version.</param>
internal sealed record WrittenUpgrade(
    SourcePosition At, IReadOnlyList<WrittenImage> WrittenImages, WrittenStrategy WrittenStrategy,
    IReadOnlyList<WrittenInitial> Initial,
    IReadOnlyList<WrittenRelease> Releases, IReadOnlyList<WrittenRollout> Rollouts, IReadOnlyList<WrittenAct> Acts,
    WrittenOperator WrittenOperator, IReadOnlyList<WrittenSpecified> Specified)
{
    /// <summary>What operators do about incidents.</summary>
    public IReadOnlyList<WrittenRecovery> Recoveries { get; init; } = [];

    /// <summary>The runbook that operators follow instead of scripted recoveries; null for none.</summary>
    internal WrittenRunbook? Runbook { get; init; }

    /// <summary>How operators wait for the old blocks to be sealed at the boundary; null if they do not.</summary>
    internal WrittenDrain? Drain { get; init; }

    /// <summary>The operators who are late; null for none.</summary>
    internal WrittenLate? Late { get; init; }

    /// <summary>The settings for the rollouts' procedures.</summary>
    internal IReadOnlyList<ProcedureSetting> ProcedureSettings { get; init; } = [];

    /// <summary>Whether the network's own results define the correct rules, instead of
    /// <see cref="Specified"/>.</summary>
    internal bool HasNetworkReference { get; init; }

    /// <summary>Whether affected chunks are drawn by height and index, instead of by block ID.</summary>
    internal bool DrawsChunksByHeight { get; init; }

    /// <summary>Whether runs count the chunks that would halt sealing if they changed, for the halt risk.</summary>
    internal bool CountsCriticalChunks { get; init; }

    /// <summary>The blocks that time compression leaves in real time; null for none.</summary>
    internal RealTimeHeights? RealTime { get; init; }

    /// <summary>The images before time compression raised their shares; null without compression.</summary>
    internal IReadOnlyList<Image>? RealImages { get; init; }

    /// <summary>The images that runs use; a grid may have overridden their fractions of affected chunks.</summary>
    public IReadOnlyList<Image> Images { get; init; } = [.. WrittenImages.Select(text => text.Image)];

    /// <summary>The strategy, rebuilt on each access because a grid may replace the images.</summary>
    public Strategy Strategy => WrittenStrategy.Make(Images);
}

/// <summary>Nodes that start with another image than the first.</summary>
internal sealed record WrittenInitial(YamlScalar Image, WrittenSelector Nodes)
{
    /// <summary>The probability that each selected node starts with the image; null for all.</summary>
    public long? ChancePerMillion { get; init; }
}

/// <summary>The release of an image.</summary>
/// <param name="TimePosition">The source position of the time.</param>
internal sealed record WrittenRelease(YamlScalar Image, SourcePosition TimePosition, SimTime At);

/// <summary>A parsed rollout.</summary>
/// <param name="Nodes">The nodes to upgrade; null for all.</param>
/// <param name="Wrong">The image that some nodes get by mistake, or null.</param>
/// <param name="FromAt">The source position of <c>from</c>.</param>
/// <param name="ByAt">The source position of <c>by</c>, if set.</param>
/// <param name="WavesAt">The source position of each wave.</param>
/// <param name="Plan">The remaining settings, with an empty node set.</param>
internal sealed record WrittenRollout(
    YamlScalar Image, WrittenSelector? Nodes, YamlScalar? Wrong, SourcePosition FromAt, SourcePosition? ByAt,
    IReadOnlyList<SourcePosition> WavesAt, Rollout Plan)
{
    /// <summary>Where a user's procedure is selected; null for none.</summary>
    internal SourcePosition? ProcedureAt { get; init; }

    internal YamlScalar? Name { get; init; }

    /// <summary>The name of the rollout that it waits for; null for none.</summary>
    internal YamlScalar? After { get; init; }

    /// <summary>The pause after each node, if they go one by one; otherwise null.</summary>
    internal SimDuration? OneByOnePause { get; init; }
}

/// <summary>A parsed operator action.</summary>
/// <param name="Kind">The value of <c>act</c>.</param>
/// <param name="TimePosition">The source position of the time.</param>
/// <param name="Image">The image, if it has one.</param>
/// <param name="From">The node whose disk is cloned, if any.</param>
/// <param name="Make">Builds the action from the resolved nodes, image and source node.</param>
internal sealed record WrittenAct(
    string Kind, WrittenSelector Nodes, SourcePosition TimePosition, SimTime At, YamlScalar? Image, YamlScalar? From,
    Func<NodeSet, int?, int?, OperatorAct> Make)
{
    /// <summary>Whether the action restarts its target nodes, whichever they are.</summary>
    public bool RestartsNodes => Make(new NodeSet(0, []), 0, 0).Restarts;
}

/// <summary>
/// A parsed entry of <c>specified</c>: from this height or version on, the named image defines the correct execution
/// result.
/// </summary>
/// <param name="Height">The first height; null when a version is meant.</param>
/// <param name="Version">The first version of the protocol state.</param>
internal sealed record WrittenSpecified(YamlScalar Image, Height? Height, ulong Version)
{
    public SpecifiedChange Resolve(int image) => Height is { } height
        ? new SpecifiedChange.FromHeight(height, image)
        : new SpecifiedChange.FromVersion(Version, image);
}

/// <summary>
/// An entry of <c>specified</c>: the height or version from which an image defines the correct result.
/// </summary>
internal static class SpecifiedFormat
{
    private const long MaxHeight = 1_000_000_000_000;

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "The name of the image.", isRequired: true);

    private static readonly Field<long> FromHeight = new("from-height", Applies.Always,
        Scalars.WholeNumberIn(0, MaxHeight),
        "From this height on.");

    private static readonly Field<long> FromVersion = new("from-protocol-version", Applies.Always,
        Scalars.Version(1_000_000), "For blocks with this protocol state version or a newer one.");

    private static readonly Section<WrittenSpecified> Section = new("a specified change",
        [Image, FromHeight, FromVersion], Build);

    public static readonly ListShape<WrittenSpecified> Shape =
        new("a list of at least one change", Section, 1, 100);

    private static WrittenSpecified Build(SectionReader section)
    {
        if (section.Has(FromHeight) == section.Has(FromVersion))
            throw section.At.Error("write either 'from-height' or 'from-protocol-version'");
        return new WrittenSpecified(section.Get(Image), section.Has(FromHeight)
            ? new Height((ulong)section.Get(FromHeight)) : null,
            (ulong)section.GetOrDefault(FromVersion, 0));
    }
}

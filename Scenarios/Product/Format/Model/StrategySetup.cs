using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Format;

/// <summary>Tells a study how to plan a correct upgrade under one strategy. Each setup fills an
/// <see cref="UpgradePlan"/> with scenario YAML: the strategy's options, the governance actions, and the keys of the
/// old and the new image.</summary>
/// <param name="Name">The strategy's name in scenarios.</param>
/// <param name="FillPlan">Fills an empty plan for a change.</param>
internal sealed record StrategySetup(string Name, Func<UpgradePlan, PlannedChange, UpgradePlan> FillPlan)
{
    /// <summary>The protocol version that a study's new image brings.</summary>
    public const int NewProtocolVersion = 3;

    private const string AnnouncedAt = "20s";

    public static readonly StrategySetup Hcu = new("hcu", (plan, change) => plan with
    {
        StrategyOptions = Mapping(("verifiers", change.SwapsVerifiers ? null : "like-execution")),
        Governance = BoundaryGovernance(change, MaxVersionFormat.ToYaml(change.Cap, change.Version)),
        NewImageKeys = change.BehavioursKey(),
    })
    {
        StopsAtActivation = [Role.Execution, Role.Verification],
        Needs = ([Role.Execution, Role.Verification], "they must change their image at the height"),
    };

    public static readonly StrategySetup ProtocolVersion = new("protocol-version", (plan, change) => plan with
    {
        Governance = ActivationGovernance("protocol-version", NewProtocolVersion, change),
        OldImageKeys = Mapping(("protocol-versions", List(0, 2))),
        NewImageKeys = Mapping(("protocol-versions", List(0, NewProtocolVersion)))
            .With(change.BehavioursKey(("protocol-version", NewProtocolVersion))),
    })
    {
        ActivatesAt = ActivationPoint.View,
        Needs = (RolesFormat.All, "a node of any role exits at a protocol version that it does not support"),
    };

    public static readonly StrategySetup WhenReady = new("when-ready",
        (plan, change) => ProtocolVersion.FillPlan(plan, change) with { Governance = [], ActivatesItself = true })
    { ActivatesAt = ActivationPoint.None, Needs = ProtocolVersion.Needs };

    public static readonly StrategySetup BeaconFlag = new("beacon-flag", (plan, change) => plan with
    {
        StrategyOptions = Mapping((StrategyFormat.Flips.Key, change.Flips == FlagFlip.AtHeight ? "at-height" : null)),
        Governance = BoundaryGovernance(change),
        NewImageKeys = change.BehavioursKey(("from-version", change.Version)),
    });

    public static readonly StrategySetup Rolling = new("rolling", (plan,
        change) => plan with { NewImageKeys = change.BehavioursKey() })
    { HasActivationPoint = false, ActivatesAt = ActivationPoint.None, Needs = ([], "") };

    /// <summary>
    /// The rolling strategy as FlowSim 0.2.0 planned it: from the planned activation height on, the new image defines
    /// the correct execution result.
    /// </summary>
    public static readonly StrategySetup RollingOfRelease020 = new(Rolling.Name, (plan, change) =>
        Rolling.FillPlan(plan, change)
            .With("specified", List(Mapping(("image", "new"), ("from-height", change.Activation)))));

    public static readonly StrategySetup Spork = new("spork",
        (plan, change) =>
            plan with { StrategyOptions = SporkFormat.ToYaml(change), NewImageKeys = change.BehavioursKey() })
    {
        StopsAtActivation = RolesFormat.All,
        ActivatesAt = ActivationPoint.Time,
        Needs = (RolesFormat.All, "every node restarts from the new root with the new image"),
    };

    /// <summary>The strategies that a study can plan.</summary>
    public static readonly IReadOnlyList<StrategySetup> All =
    [
        Hcu, ProtocolVersion, Rolling,
        new("component-versions", (plan, change) => plan with
        {
            Governance = ActivationGovernance("execution-version", 1, change),
            NewImageKeys =
                Mapping(("execution-versions", List(0, 1))).With(change.BehavioursKey(("execution-version", 1))),
        })
        { ActivatesAt = ActivationPoint.View },
        BeaconFlag,
        new("compiled-height", (plan,
            change) => plan with { NewImageKeys = change.BehavioursKey(("from-height", change.Activation)) }),
        new("compiled-time",
            (plan, change) =>
                plan with { NewImageKeys = change.BehavioursKey(("from-time", GoDuration.Format(change.Time))) })
        { ActivatesAt = ActivationPoint.Time },
        WhenReady, Spork,
    ];

    /// <summary>Roles that must keep the old image until they stop at the activation.</summary>
    public IReadOnlyList<Role> StopsAtActivation { get; private init; } = [];

    /// <summary>Whether execution nodes get the new image before the activation, in waves or by a procedure.</summary>
    public bool RollsOutExecution => !StopsAtActivation.Contains(Role.Execution);

    /// <summary>Whether the chain or the image defines an activation point for the new rules.</summary>
    public bool HasActivationPoint { get; private init; } = true;

    /// <summary>Whether the activation is planned as a height, a view or a time.</summary>
    public ActivationPoint ActivatesAt { get; private init; } = ActivationPoint.Height;

    /// <summary>The roles that must get the release, and the reason as a clause.</summary>
    public (IReadOnlyList<Role> Roles, string Because) Needs { get; private init; } =
        ([Role.Execution, Role.Verification], "the old image lacks the rules that apply from the activation");

    /// <summary>The plan for a change, without its rollouts.</summary>
    public UpgradePlan PlanFor(PlannedChange change) =>
        FillPlan(new UpgradePlan(Name) { UsesNetworkReference = !HasActivationPoint }, change);

    private static YamlNode[] ActivationGovernance(string kind, int version, PlannedChange change) =>
        [Mapping(("at", AnnouncedAt), (kind, Mapping(("version", version), ("view", change.Activation))))];

    /// <summary>
    /// The governance actions that set a version boundary. They shorten mainnet's freeze period of 1,000 blocks to fit
    /// a short run.
    /// </summary>
    private static YamlNode[] BoundaryGovernance(PlannedChange change, string? maximum = null) =>
    [
        Mapping(("at", "1s"), ("freeze-period", 10)),
        Mapping(("at", AnnouncedAt), ("version-boundary", Mapping(
            ("height", change.Activation), ("version", change.Version), (MaxVersionFormat.BoundaryKey.Key, maximum)))),
    ];
}

/// <summary>The unit in which a plan fixes its activation.</summary>
internal enum ActivationPoint { None, Height, View, Time }

/// <summary>A change of the execution rules.</summary>
/// <param name="Version">The version of the new image.</param>
/// <param name="Activation">The first height or view under the new rules.</param>
/// <param name="ChunksAffected">The share of chunks whose result changes.</param>
/// <param name="Time">When that height or view is planned: the first block timestamp under the new rules.</param>
/// <param name="Difference">How an affected chunk differs.</param>
internal sealed record PlannedChange(
    string Version, long Activation, double ChunksAffected, SimDuration Time = default, Difference Difference = default)
{
    /// <summary>The versions of the old image in studies, and of the image of outdated nodes.</summary>
    public const string OldVersion = "0.41.0", OlderVersion = "0.40.0";

    /// <summary>Under <c>hcu</c>, whether verification nodes keep running until operators restart them.</summary>
    public bool SwapsVerifiers { get; init; }

    /// <summary>Under <c>beacon-flag</c>, when the new rules apply.</summary>
    public FlagFlip Flips { get; init; }

    /// <summary>Under <c>spork</c>, the time from the stop until the root is available.</summary>
    public SimDuration Preparation { get; init; }

    /// <summary>The kind of maximum version on the <c>hcu</c> boundary.</summary>
    public VersionCap Cap { get; init; }

    /// <summary>Whether every block's system chunk changes, whatever the share of affected chunks.</summary>
    public bool ChangesSystemChunk { get; init; }

    /// <summary>The version of the new image in studies.</summary>
    public static string NewVersion(bool isPatch) => isPatch ? "0.41.1" : "0.42.0";

    /// <summary>The new image's <c>behaviours</c> key, optionally restricted to some blocks.</summary>
    public YamlMapping BehavioursKey(
        params IReadOnlyList<(string, object?)> condition) => Mapping(("behaviours", List(Mapping(
    [
        ("name", "new-rules"), ("sensitivity", ChunksAffected),
        (ImageFormat.SystemChunk.Key, ChangesSystemChunk ? true : null), DifferenceFormat.Entry(Difference),
        .. condition,
    ]))));
}

using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>Why a divergence rate is zero by construction, whatever the seed.</summary>
public enum StructuralZero : byte
{
    /// <summary>No image changes the result of any chunk.</summary>
    SameRules,

    /// <summary>The new image applies the rules of each block's version, and the old one stops before the new version.
    /// </summary>
    RulesFollowVersion,

    /// <summary>The new image applies the old rules to old blocks.</summary>
    NewImageHasBothRules,

    /// <summary>A node gets the new image only after the node has stopped at the version boundary.</summary>
    SwapAtBoundary,

    /// <summary>
    /// No image is installed before the operator switches to it, so a restart keeps the node's image.
    /// </summary>
    NotStaged,

    /// <summary>The old image stops at the boundary, and the new image has no old block left to process.</summary>
    ImageFitsState,

    /// <summary>Minimum and maximum versions let each image process only the blocks of its own rules.</summary>
    VersionRanges,
}

/// <summary>Derives from a run's plan and its strategy's rules which rates are zero by construction.</summary>
/// <remarks>
/// These checks are sufficient, not necessary. They cover execution and verification nodes. An execution node can also
/// inherit a wrong state from a backup, a peer or a seal, so its restores, copies and joins are safe only where no node
/// can diverge at all. If images differ in their leader rule, a node of any role can diverge.
/// </remarks>
internal sealed class StructuralZeros
{
    private readonly RunSpec run;
    private readonly UpgradeSpec upgrade;
    private readonly Role role;

    private StructuralZeros(RunSpec run, Role role) => (this.run, upgrade, this.role) = (run, run.Upgrade!, role);

    /// <summary>The reason why a rate is zero by construction in all runs; null if there is no common reason.</summary>
    /// <param name="runs">The plans.</param>
    /// <param name="kind">The kind of divergence case; null for all cases of the role.</param>
    /// <param name="group">The image and state combination; null for all cases of the kind.</param>
    public static StructuralZero? Find(IReadOnlyList<RunSpec> runs, Role role, CaseKind? kind, CaseGroup? group)
    {
        if (role is not (Role.Execution or Role.Verification) || runs.Any(run => run.MayDisputeLeaders)) return null;
        StructuralZero?[] reasons =
            [.. runs.Select(run => new StructuralZeros(run, role).Find(kind, group)).Distinct().Take(2)];
        return reasons is [var common] ? common : null;
    }

    /// <summary>Whether a plan rules out that one execution node diverges.</summary>
    public static bool Spares(RunSpec run, int node) => !run.MayDisputeLeaders
        && new StructuralZeros(run, Role.Execution) { OnlyNode = node }.Find(kind: null, group: null) is not null;

    /// <summary>The node in question; null for all nodes of the role.</summary>
    private int? OnlyNode { get; init; }

    // The properties below are facts about the plan, for the nodes in question. Find combines them into reasons.
    private Image OldImage => upgrade.Images[0];

    private Image NewImage => upgrade.Images[1];

    /// <summary>Whether there are two images, only the second has new rules, and the strategy determines when they
    /// apply.</summary>
    private bool IsSingleRuleChange => upgrade is { Images: [{ Behaviours.Count: 0 }, _], Specified.Count: 0 };

    /// <summary>Whether the new image applies its new rules only from the point that the strategy sets.</summary>
    private bool HasBothRules => IsSingleRuleChange && NewImage.Behaviours.All(entry => upgrade.Strategy switch
    {
        ProtocolVersionUpgrade or WhenReadyUpgrade => entry.ProtocolVersion is not null,
        ComponentVersionUpgrade => entry.ExecutionVersion is not null,
        CompiledHeightUpgrade => entry.FromHeight is not null,
        CompiledTimeUpgrade => entry.FromTime is not null,
        BeaconFlagUpgrade { Flip: FlagFlip.AtHeight } => entry.FromVersion is not null,
        _ => false,
    });

    /// <summary>Whether the old image cannot process any block of the version that brings the new rules.</summary>
    private bool StopsBeforeVersion => NewImage.Behaviours.All(entry => upgrade.Strategy switch
    {
        ProtocolVersionUpgrade or WhenReadyUpgrade =>
            entry.ProtocolVersion > ulong.Max(OldImage.Protocol.NewestRead, OldImage.Protocol.NewestMade),
        ComponentVersionUpgrade => entry.ExecutionVersion > OldImage.Execution.NewestRead,
        _ => false,
    });

    /// <summary>Whether the old image is sure to learn of an HCU's version boundary, and to stop there.</summary>
    private bool StopsAtBoundary
    {
        get
        {
            if (!IsSingleRuleChange || OldImage.Version is null || LosesDisk) return false;
            if (upgrade.Strategy is not HeightCoordinatedUpgrade hcu) return false;
            bool hasUninformedJoiner = hcu.Learning == BeaconKnowledge.MemoryOnly && HasJoiner;
            bool doVerifiersStopExactly = hcu is { VerifierFlag: null, Others.Verification: { First: 0, Last: 0 } };
            return !hasUninformedJoiner && (role == Role.Execution || doVerifiersStopExactly);
        }
    }

    /// <summary>
    /// Whether every version range that allows the old image excludes the new one. A maximum given as major.minor still
    /// allows patch releases.
    /// </summary>
    private bool RangesSeparateImages => upgrade.Strategy.InitialRange is { } initialRange
        && (run.Protocol?.Governance ?? []).Select(act => act.Call).OfType<ContractCall.SetBoundary>()
            .Select(set => set.Boundary).Prepend(initialRange)
            .All(range => !OldImage.MeetsMinimumOf(range) || NewImage.Exceeds(range));

    /// <summary>
    /// Whether the run has faults, which could delay the seal of a version boundary's announcement until the chain has
    /// passed that boundary.
    /// </summary>
    private bool IsDisturbed =>
        run is not { NodeFaults.Count: 0, LinkFaults.Count: 0, Liars.Count: 0, Outages: null };

    /// <summary>Whether the new image can be on a node's disk before its planned switch, so that any restart runs
    /// it.</summary>
    private bool IsStaged => upgrade.Acts.Any(act => act is OperatorAct.Stage or OperatorAct.ForgetMigration
            && IncludesNodeInQuestion(act.Nodes))
        || upgrade.Rollouts.Any(rollout => (!rollout.Restarts || rollout.Lead > SimDuration.Zero)
            && IncludesNodeInQuestion(rollout.Nodes))
        || IsUpgradedOffline;

    /// <summary>Whether a node can get an image during an outage, and return with it.</summary>
    private bool IsUpgradedOffline => upgrade.Operators.Restarts is { Lasting: not null } outages
        && IncludesNodeInQuestion(outages.Nodes)
        && (outages.Image is not null || IsSwappedByPlan);

    /// <summary>Whether operators swap a node's image on a schedule, without waiting for it to stop.</summary>
    private bool IsSwappedByPlan => upgrade.Rollouts.Any(rollout => rollout.Restarts
        && IncludesNodeInQuestion(rollout.Nodes))
        || upgrade.Acts.Any(act => act is OperatorAct.Swap && IncludesNodeInQuestion(act.Nodes));

    /// <summary>Whether operators may do what the plan does not show, such as a rollback.</summary>
    private bool MayBeRecovered =>
        upgrade.Procedures.Any()
            || upgrade.Recoveries.Any(plan => plan.Steps.Any(step => IncludesNodeInQuestion(step.Nodes)));

    private bool HasReplacedDisk => (upgrade.Operators.Restores is { } restores
        && IncludesNodeInQuestion(restores.Nodes))
        || upgrade.Acts.Any(act => act.ReplacesDisk && IncludesNodeInQuestion(act.Nodes));

    private bool LosesDisk =>
        run.NodeFaults.Any(fault => fault.Effect.Loses == DiskLoss.Everything && IncludesNodeInQuestion(fault.Nodes));

    private bool HasJoiner => run.Nodes.Index().Any(entry => entry.Item.FirstEpoch > 0 && IsInQuestion(entry.Index));

    private bool StartsOnNewImage => upgrade.Initial.Index().Any(entry => entry.Item > 0 && IsInQuestion(entry.Index));

    /// <summary>
    /// Whether a maximum version can force a node back to the old image, other than at the version boundary.
    /// </summary>
    private bool IsSwappedBack => upgrade.Strategy.InitialRange is not null && (HasReplacedDisk || StartsOnNewImage);

    /// <summary>Whether operators may install the old image, number 0, again.</summary>
    private bool IsDowngraded => upgrade.Releases.Any(release => release.Image == 0)
        || upgrade.Rollouts.Any(rollout => rollout.Image == 0 || rollout is { WrongPerMillion: > 0, WrongImage: 0 })
        || upgrade.Acts.Any(act => act is OperatorAct.Swap { Image: 0 } or OperatorAct.Stage { Image: 0 }
            or OperatorAct.ForgetMigration);

    private StructuralZero? Find(CaseKind? kind, CaseGroup? group)
    {
        if (upgrade.Images.Any(image => image.Bugs.Any(bug => bug.ChancePerBillion > 0))) return null;
        if (!DivergenceReasons.ChangesResults(upgrade)) return StructuralZero.SameRules;
        if (HasBothRules && StopsBeforeVersion) return StructuralZero.RulesFollowVersion;
        if (MayBeRecovered) return null;
        if (StopsAtBoundary && !IsDisturbed && RangesSeparateImages) return StructuralZero.VersionRanges;
        bool swapsAtBoundary = StopsAtBoundary && !IsSwappedByPlan;
        return kind switch
        {
            _ when swapsAtBoundary && !(IsStaged || HasReplacedDisk || HasJoiner || StartsOnNewImage || IsDisturbed) =>
                StructuralZero.SwapAtBoundary,
            // Installing an image while its node is offline turns the next start into an upgrade, which may diverge.
            CaseKind.Upgrade when swapsAtBoundary && !IsStaged && !IsSwappedBack => StructuralZero.SwapAtBoundary,
            CaseKind.OldVersion when swapsAtBoundary => StructuralZero.SwapAtBoundary,
            CaseKind.Restart when !IsStaged && !LosesDisk => StructuralZero.NotStaged,
            CaseKind.Upgrade or CaseKind.Restart when HasBothRules && !IsDowngraded && !LosesDisk =>
                StructuralZero.NewImageHasBothRules,
            _ when StopsAtBoundary && group is { IsImageNew: false } or { IsStateOld: false }
                && (kind == CaseKind.Restart || role == Role.Verification) => StructuralZero.ImageFitsState,
            _ => null,
        };
    }

    private bool IncludesNodeInQuestion(NodeSet nodes) => nodes.Members.ToArray().Any(IsInQuestion);

    private bool IsInQuestion(int node) => OnlyNode is { } only ? node == only : run.Nodes[node].Role == role;
}

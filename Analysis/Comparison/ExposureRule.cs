using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>What exposes execution nodes to a divergence, and so whether that ever ends. result.json has the names.
/// </summary>
internal enum ExposureSource : byte
{
    /// <summary>The plan is not stored.</summary>
    Unknown,

    /// <summary>A new image on blocks from before the activation. This exposure ends by itself.</summary>
    OldBlocks,

    /// <summary>A bug that strikes just after a start, so that every start is exposed.</summary>
    ColdBug,

    /// <summary>Any other bug.</summary>
    Bug,

    /// <summary>Rules that change node by node, without an activation.</summary>
    Rolling,
}

/// <summary>Tells from a run's plan which starts of execution nodes are exposed: at risk of diverging, because the node
/// then applies the wrong rules or has a bug that strikes cold (recently started) processes.</summary>
internal sealed class ExposureRule
{
    public static readonly ExposureRule Unknown = new(ExposureSource.Unknown, plan: null);

    private readonly RunSpec? plan;

    private ExposureRule(ExposureSource source, RunSpec? plan) => (Source, this.plan) = (source, plan);

    public ExposureSource Source { get; }

    /// <summary>Whether divergences follow from single starts, so that a risk per start has a meaning.</summary>
    public bool HasRiskPerStart => Source is ExposureSource.OldBlocks or ExposureSource.ColdBug;

    /// <summary>Whether an upgrade has a finite number of exposed starts.</summary>
    public bool EndsByItself => Source is ExposureSource.OldBlocks;

    public static ExposureRule Of(RunSpec plan) => new(SourceOf(plan), plan);

    /// <summary>Whether a case is an exposed start of an execution node, whatever its kind.</summary>
    /// <remarks>Under a cold bug, a start that also applies the wrong rules is left out. Its risk is another one, and
    /// would weigh more in a short window than in a long one.</remarks>
    public bool Exposes(DivergenceCase nodeCase)
    {
        if (nodeCase.Role != Role.Execution || !nodeCase.Kind.Traits().IsStart) return false;
        return Source switch
        {
            ExposureSource.OldBlocks => RunsNewImageOnOldBlocks(nodeCase),
            ExposureSource.ColdBug => !AppliesWrongRules(nodeCase) && StartsCold(nodeCase),
            _ => false,
        };
    }

    /// <summary>Whether an execution node applied the new rules to blocks from before their activation.</summary>
    public bool RunsNewImageOnOldBlocks(DivergenceCase nodeCase) =>
        AppliesWrongRules(nodeCase) && !IsOutdated(nodeCase);

    /// <summary>Whether a start runs the new image on old blocks, and may diverge by its rules or by a bug.</summary>
    public bool ReplaysOldBlocks(DivergenceCase nodeCase)
    {
        if (Source is not (ExposureSource.Bug or ExposureSource.ColdBug)) return Exposes(nodeCase);
        return nodeCase is { Role: Role.Execution, Exposure: not null, Group: { IsImageNew: true, IsStateOld: true } }
            && nodeCase.Kind.Traits().IsStart;
    }

    /// <summary>Whether a start that has processed no block yet may turn out to be exposed.</summary>
    public bool MayExpose(DivergenceCase nodeCase) =>
        EndsByItself && nodeCase is { Role: Role.Execution, Group.IsStateOld: true } && nodeCase.Kind.Traits().IsStart;

    /// <summary>Whether an execution node applied rules that the network had left behind, which it does until somebody
    /// upgrades it.</summary>
    public bool IsOutdated(DivergenceCase nodeCase) => AppliesWrongRules(nodeCase)
        && (nodeCase.Kind is CaseKind.OldVersion || nodeCase.Group is not { IsImageNew: true }
            || MissedARelease(nodeCase));

    private static ExposureSource SourceOf(RunSpec plan)
    {
        UpgradeSpec upgrade = plan.Upgrade!;
        bool isRolling = upgrade.Strategy is RollingUpgrade && DivergenceReasons.ChangesResults(upgrade);
        if (isRolling || plan.MayDisputeLeaders) return ExposureSource.Rolling;
        Bug[] bugs = [.. upgrade.Images.SelectMany(BugsOf)];
        if (bugs.Length == 0) return ExposureSource.OldBlocks;
        return bugs.All(IsCold) ? ExposureSource.ColdBug : ExposureSource.Bug;
    }

    private static IEnumerable<Bug> BugsOf(Image image) => image.Bugs.Where(bug => bug.ChancePerBillion > 0);

    private static bool IsCold(Bug bug) =>
        bug is { Conditions.When: ProcessAge.Cold, ProtocolVersion: null } and not Bug.Crash;

    private bool AppliesWrongRules(DivergenceCase nodeCase) => nodeCase is { Role: Role.Execution, Exposure: not null }
        && plan?.Upgrade is { } upgrade && DivergenceReasons.ChangesResults(upgrade);

    /// <summary>Whether a node began the run on a version below the network's. One that is downgraded later has not
    /// missed a release.</summary>
    private bool MissedARelease(DivergenceCase nodeCase) =>
        ImageOf(nodeCase).Version is { } version && plan!.Upgrade!.Images[0].Version is { } networkVersion
        && version.CompareTo(networkVersion) < 0 && nodeCase.Kind is CaseKind.FirstStart;

    private Image ImageOf(DivergenceCase nodeCase) =>
        plan!.Upgrade!.Images.First(image => image.Name == nodeCase.Image);

    /// <summary>Whether a bug of the started image can strike in all the blocks for which the process is cold.
    /// </summary>
    private bool StartsCold(DivergenceCase nodeCase)
    {
        // The processes with which a run begins are warm.
        if (nodeCase is { Kind: CaseKind.FirstStart } || nodeCase.StateHeight is not { } stateHeight) return false;
        int node = Absences.IndexOf(plan!, nodeCase);
        return BugsOf(ImageOf(nodeCase))
            .Any(bug => bug.Conditions!.Nodes?.Contains(node) is not false && IsActiveWhileCold(bug));

        bool IsActiveWhileCold(Bug bug) =>
            stateHeight + 1 >= bug.From.Value
                && (bug.Below is not { } below || stateHeight + bug.Conditions!.Memory < below.Value);
    }
}

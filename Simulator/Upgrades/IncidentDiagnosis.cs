namespace FlowSim.Upgrades;

/// <summary>What operators can read from an execution node's database.</summary>
internal interface IExecutionDatabase
{
    /// <summary>The highest finalized block that has a result.</summary>
    Height LastExecuted { get; }

    /// <summary>The last height at which the node's result matches the seal.</summary>
    Height LastMatching { get; }

    /// <summary>Whether one of the node's results differs from the block's seal.</summary>
    bool ContradictsSeal { get; }
}

/// <summary>Finds the cause of an incident from the chain, the logs and the nodes' databases, as operators who follow
/// the runbook would. An upgrade leads from the previous version (image 0) to the release.</summary>
/// <param name="databaseOf">An execution node's database; null until it has one.</param>
internal sealed class IncidentDiagnosis(
    OperatorContext context, VersionPlan plan, NodeLogs logs, Func<int, IExecutionDatabase?> databaseOf)
{
    /// <summary>Operators resort to a spork after <see cref="MaxFruitlessRepairs"/> repairs without a new seal, or
    /// after <see cref="MaxRepairs"/> repairs of outages in total.</summary>
    private const int MaxFruitlessRepairs = 2, MaxRepairs = 6;

    private readonly RollBackDiagnosis rollBack = new(context, logs);
    private Height sealedAtLastOutage;
    private int repairsWithoutSeal;
    private int outageRepairs;

    /// <summary>Whether the spork is still available as a last resort: a run has at most one.</summary>
    private bool maySpork = context.Spec.Strategy.Spork is null;

    /// <summary>The nodes whose logs are read and that can be repaired: every node whose operator is not
    /// absent.</summary>
    private IEnumerable<int> ReachableNodes =>
        Enumerable.Range(0, context.Nodes.Count).Where(node => !context.Late.IsAbsent(node));

    public bool HasFailedNodes => ReachableNodes.Any(HasFailed);

    /// <summary>Whether a consensus node has found an execution fork, which takes the network down.</summary>
    public bool HasFork => ReachableNodes.Any(node => logs[node].HasForkEvidence);

    /// <summary>Whether the last diagnosis of an outage had no spork to fall back on.</summary>
    public bool IsOutOfRemedies { get; private set; }

    /// <summary>Whether the previous version is known to be faulty too, and gets a fix.</summary>
    public bool IsPreviousFaulty => logs.IsPreviousUnstable && context.Spec.Runbook!.PreviousFix is not null;

    /// <summary>Whether a node has exited for a reason that alerts its operator.</summary>
    public bool HasFailed(int node) => logs[node].HasFailed;

    public IEnumerable<int> NodesOf(Role role) => ReachableNodes.Where(node => context.Nodes[node].Role == role);

    /// <summary>Diagnoses an incident's cause; null if nothing is left to repair.</summary>
    public IncidentCause? Diagnose(SimTime now, bool isNetworkDown)
    {
        if (!isNetworkDown && !HasFailedNodes) return null;
        IncidentCause cause = FindCause(isNetworkDown);
        IsOutOfRemedies = isNetworkDown;
        // A spork would help neither a faulty release, which needs its fix, nor nodes that cannot start.
        if (!isNetworkDown || cause is IncidentCause.FaultyRelease) return cause;
        if (cause is IncidentCause.OfflineNodes && OfflineNodes().Any(node => !context.CanStart(node, now)))
            return cause;

        IsOutOfRemedies = !maySpork;
        repairsWithoutSeal = context.Chain.Sealed == sealedAtLastOutage ? repairsWithoutSeal + 1 : 1;
        sealedAtLastOutage = context.Chain.Sealed;
        if (!maySpork) return cause;
        if (repairsWithoutSeal <= MaxFruitlessRepairs && ++outageRepairs <= MaxRepairs) return cause;
        maySpork = false;
        return IncidentCause.RepairFailed;
    }

    /// <summary>Whether an execution node has failed, contradicts a seal, or executed unsealed blocks with a wrong
    /// version.</summary>
    public bool NeedsRollBack(int node) => rollBack.IsNeeded(node);

    /// <summary>Whether an execution node needs a rollback, or executed unsealed blocks with a version that operators
    /// have abandoned: a withdrawn release, or a previous version that is faulty or that they force all nodes to
    /// leave.</summary>
    public bool IsSuspect(int node) => rollBack.IsNeededToAbandon(node, image => plan.KindOf(image) switch
    {
        ImageKind.Release => plan.IsWithdrawn,
        ImageKind.Previous => RunsFaultyPrevious(node) || plan is { IsRolloutForced: true, IsCalledOff: false },
        _ => false,
    });

    /// <summary>Whether an execution node's results agree with the seals.</summary>
    public bool MatchesSeals(int node) => !logs[node].HasDiverged && databaseOf(node) is { ContradictsSeal: false };

    /// <summary>The first block that an execution node executes after a rollback.</summary>
    public Height FirstHeightAfterRollBack(int node) => databaseOf(node)!.LastMatching.Next;

    /// <summary>The height that an execution or verification node processes next.</summary>
    public Height NextHeightOf(int node) => (databaseOf(node)?.LastExecuted ?? context.Chain.Sealed).Next;

    /// <summary>The execution node whose state matches the most seals; null if all contradict one.</summary>
    public int? BestMatchingExecutor(int except) => NodesOf(Role.Execution)
        .Where(node => node != except && MatchesSeals(node))
        .OrderByDescending(FirstHeightAfterRollBack).Select(node => (int?)node).FirstOrDefault();

    /// <summary>The nodes that are down, or that stopped as outdated and now idle on the same version.</summary>
    public IEnumerable<int> OfflineNodes() => Enumerable.Range(0, context.Nodes.Count)
        .Where(node => context.Chain.HasRoot(node) && !context.Restarts.IsUp(node)).Union(OutdatedNodes());

    /// <summary>The nodes that stopped as outdated and do not run the release yet.</summary>
    public IEnumerable<int> OutdatedNodes() => ReachableNodes.Where(node =>
        logs[node].IsOutdated && plan.KindOf(context.Installations.Running(node)) < ImageKind.Release);

    private bool RunsFaultyPrevious(int node) => IsPreviousFaulty && context.Installations.Running(node) == 0;

    private IncidentCause FindCause(bool isNetworkDown)
    {
        bool hasUnsealedChunkFault = logs.LastFaultHeight > context.Chain.Sealed;
        if (IsReleaseFaulty(hasUnsealedChunkFault)) return IncidentCause.FaultyRelease;
        if (!isNetworkDown) return IncidentCause.DivergedNode;
        if (HasFork || NodesOf(Role.Execution).Any(IsSuspect)) return IncidentCause.WrongVersion;
        if (hasUnsealedChunkFault) return IncidentCause.RefusingVerifiers;
        return OfflineNodes().Any() ? IncidentCause.OfflineNodes : IncidentCause.Unknown;
    }

    /// <summary>Whether the release is diagnosed as faulty. A rolling upgrade that changes results cannot be reverted
    /// if no node on the previous version matches the seals; operators then complete it instead.</summary>
    private bool IsReleaseFaulty(bool hasUnsealedChunkFault)
    {
        if (NodesOf(Role.Execution).Concat(NodesOf(Role.Verification)).Any(RunsFaultyPrevious)) return true;
        bool canReplaceRelease = plan.IsRolling || context.Spec.Runbook!.Fix is not null;
        if (!canReplaceRelease) return false;
        if (plan.IsWithdrawn) return ReachableNodes.Any(ExecutesChunksWithRelease);
        if (logs.IsReleaseUnstable) return true;
        if (!plan.IsRolling) return logs.DoesReleaseDiffer;
        if (plan.IsRolloutForced || !(HasFailedNodes || hasUnsealedChunkFault)) return false;

        bool canRevert = NodesOf(Role.Execution)
            .Any(node => MatchesSeals(node) && NextHeightOf(node) > context.Chain.Sealed
            && plan.KindOf(context.Installations.Running(node)) == ImageKind.Previous);
        plan.IsRolloutForced = !canRevert;
        return canRevert;
    }

    private bool ExecutesChunksWithRelease(int node) => context.Nodes[node].Role is Role.Execution or Role.Verification
        && plan.KindOf(context.Installations.Running(node)) == ImageKind.Release;
}

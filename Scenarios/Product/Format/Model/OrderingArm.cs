namespace FlowSim.Scenarios.Format;

/// <summary>
/// The strategy and options of a study arm. They determine which orders of upgrade events make a node diverge.
/// </summary>
internal sealed record OrderingArm(StrategySetup Strategy)
{
    /// <summary>The kind of maximum version on the <c>hcu</c> boundary.</summary>
    public VersionCap Cap { get; init; }

    /// <summary>Whether the release raises only the patch number.</summary>
    public bool IsPatch { get; init; }

    /// <summary>Whether the old image still executes the first block of a new protocol version, under the old
    /// rules.</summary>
    public bool StopsLate { get; init; }

    /// <summary>Under <c>beacon-flag</c>, when the new rules apply.</summary>
    public Upgrades.FlagFlip Flips { get; init; }

    /// <summary>What differs in an affected chunk: state, events or registers.</summary>
    public Difference Difference { get; init; }

    /// <summary>
    /// Under <c>hcu</c>, whether a joining node knows no earlier version beacon. This is hypothetical: flow-go's
    /// snapshots have included the beacon ever since nodes first stopped at boundaries.
    /// </summary>
    public bool ForgetsBeacons { get; init; }

    /// <summary>
    /// Under <c>hcu</c>, whether verification nodes keep running until operators upgrade them, as in flow-go.
    /// </summary>
    public bool SwapsVerifiers { get; init; }

    /// <summary>What this strategy assumes beyond flow-go, as clauses for reports.</summary>
    public IEnumerable<string> AssumptionsBeyondFlowGo
    {
        get
        {
            if (ForgetsBeacons) yield return "snapshots lack the version beacon, which is hypothetical";
            if (Cap == VersionCap.Minor) yield return "boundaries give a maximum version";
            if (Cap == VersionCap.Exact) yield return "every release has a boundary with an exact maximum version";
            if (Strategy == StrategySetup.Hcu && !SwapsVerifiers) yield return "verification nodes stop by themselves";
            if (Strategy == StrategySetup.WhenReady) yield return "blocks signal readiness";
            StrategyKind kind = StrategyFormat.Kinds.First(candidate => candidate.Name == Strategy.Name);
            bool isInFlowGo = kind.NotInFlowGoClause is null;
            if (!isInFlowGo && kind.BlockConditionKey is { } condition)
                yield return $"each block's rules follow from '{condition.Key}'";
        }
    }

    /// <summary>One strategy of a study, with the study's safeguards and options.</summary>
    public static OrderingArm Of(WrittenStudy study, StrategySetup strategy) => new(strategy)
    {
        Cap = strategy == StrategySetup.Hcu ? study.MaxVersionCap : VersionCap.None,
        IsPatch = study.Change.IsPatch,
        ForgetsBeacons = strategy == StrategySetup.Hcu && study.Orderings is { ForgetsBeacons: true },
        SwapsVerifiers = strategy == StrategySetup.Hcu && study.SwapsVerifiers,
        Flips = study.Flips,
        StopsLate = study.OldImageStopsLate,
        Difference = study.Change.Difference,
    };
}

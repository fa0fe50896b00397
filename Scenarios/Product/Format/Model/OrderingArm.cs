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

using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>All of a study arm that the outcome of an ordering depends on.</summary>
/// <param name="Strategy">Its strategy.</param>
internal sealed record OrderingArm(StrategySetup Strategy)
{
    /// <summary>Whether the boundary of <c>hcu</c> has a maximum version.</summary>
    public bool HasMaxVersion { get; init; }

    /// <inheritdoc cref="WrittenStudy.StopsLate"/>
    public bool StopsLate { get; init; }

    /// <summary>How an affected chunk differs.</summary>
    public Difference Difference { get; init; }

    /// <summary>Under <c>hcu</c>, whether a joining node knows no earlier version beacon, as in 2024.</summary>
    public bool ForgetsBeacons { get; init; }

    /// <summary>Under <c>hcu</c>, whether verification nodes run on until their operators swap them, as in flow-go.
    /// </summary>
    public bool SwapsVerifiers { get; init; }

    /// <summary>One strategy of a study, with the study's safeguards and options.</summary>
    public static OrderingArm Of(WrittenStudy study, StrategySetup strategy) => new(strategy)
    {
        HasMaxVersion = study.HasMaxVersion && strategy == StrategySetup.Hcu,
        StopsLate = study.StopsLate,
        Difference = study.Change.Difference,
    };
}

using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>The runs of one arm: a strategy, grid cell or parameter set under comparison.</summary>
/// <param name="Name">The arm's name in reports.</param>
/// <param name="Runs">The runs that have a result.</param>
/// <param name="Planned">The number of planned runs.</param>
/// <param name="Drawback">A known disadvantage, independent of the runs; null for none.</param>
internal sealed record ArmRuns(string Name, IReadOnlyList<Measurement> Runs, int Planned, string? Drawback = null)
{
    /// <summary>The arm's nodes, if a condition overrides the scenario's nodes.</summary>
    public IReadOnlyList<NodeSpec>? Nodes { get; init; }

    /// <summary>The inputs of the runs. Without them, no rate is reported as zero by construction.</summary>
    public IReadOnlyList<RunSpec> Plans { get; init; } = [];

    /// <summary>The release's share of changed chunks and the chain's load, from which the risk of a start under the
    /// wrong rules is calculated; null where that formula does not apply.</summary>
    internal RealChange? Change { get; init; }

    /// <summary>The arm's name without the condition that its scenario ran under.</summary>
    internal string NameWithoutCondition { get => field ?? Name; init; }

    /// <summary>The label of the arm's point in a sweep; empty without a sweep.</summary>
    internal string SweepCell { get; init; } = "";
}

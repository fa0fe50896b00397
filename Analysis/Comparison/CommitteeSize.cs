using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>The node counts of a parameter set.</summary>
/// <param name="Settings">A label for the set's other overrides; empty for none.</param>
internal sealed record CommitteeSize(string Set, int ConsensusNodes, string Settings)
{
    /// <summary>The node count of each role. The consensus count is always <see cref="ConsensusNodes"/>.</summary>
    internal NetworkSize Nodes { get => field with { Consensus = ConsensusNodes }; init; }

    /// <summary>The role whose count orders the sets. Other counts are among the <see cref="Settings"/>.</summary>
    internal Role VariedRole { get; init; } = Role.Consensus;
}

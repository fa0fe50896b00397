namespace FlowSim.Analysis.Result;

/// <summary>The operators with so much consensus weight that the quorum is lost if one of them upgrades late, and how
/// often one was late in a set's runs.</summary>
/// <param name="Condition">Null for the base case.</param>
/// <param name="All">The operators, with their shares of the consensus weight.</param>
/// <param name="Chance">The chance that a seed makes any of them late; null if a selector draws nodes.</param>
/// <param name="Runs">The runs in which one of them alone was late with that much weight.</param>
/// <param name="OfRuns">All runs of the set under the condition.</param>
internal sealed record LargeOperators(
    string Set, string? Condition, IReadOnlyList<(string Name, double Share)> All, double? Chance, int Runs, int OfRuns)
{
    /// <summary>A run in which one was late; null for none.</summary>
    public Measures.RunKey? Example { get; init; }
}

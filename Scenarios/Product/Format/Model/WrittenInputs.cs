namespace FlowSim.Scenarios.Format;

/// <summary>What a scenario was planned from, for finding the keys that take no effect.</summary>
/// <param name="text">The scenario before any expansion, with a key for each pasted flag.</param>
/// <param name="sets">Its sets; for a study, the set of each arm.</param>
/// <param name="usesPlacement">Whether the placement decides any node's region.</param>
internal sealed class WrittenInputs(WrittenScenario text, IReadOnlyList<WrittenSet> sets, bool usesPlacement)
{
    public WrittenScenario Text => text;

    public IReadOnlyList<WrittenSet> Sets => sets;

    public bool UsesPlacement => usesPlacement;
}

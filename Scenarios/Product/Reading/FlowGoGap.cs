using FlowSim.Specs;

namespace FlowSim.Scenarios.Reading;

/// <summary>A mechanism that flow-go lacks. The key that selects it declares it, and plans, results and the key
/// reference read it there. What flow-go once did, and a simplification of the model, are no gaps.</summary>
/// <param name="Name">The key or value, as a user writes it.</param>
/// <param name="Clause">Continues "not implemented in flow-go," with what it does instead; null for nothing.</param>
/// <param name="IsUsedBy">Whether a run has the mechanism, whichever layer, image or study wrote the key.</param>
internal sealed record FlowGoGap(string Name, string? Clause, Func<RunSpec, bool> IsUsedBy)
{
    /// <summary>What holds with the mechanism, as clauses for the limitations of a study with <c>orderings</c>.
    /// </summary>
    public IReadOnlyList<string> Assumes { get; init; } = [$"nodes implement '{Name}'"];

    /// <summary>Says that flow-go lacks it, without a full stop.</summary>
    public string Text => $"'{Name}' is not implemented in flow-go" + (Clause is null ? "" : $", {Clause}");
}

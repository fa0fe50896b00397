using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>limits</c> or <c>expect</c>: a bound, with how and where it is written.</summary>
/// <param name="Source">The entry's YAML.</param>
internal sealed record WrittenBound(Limit Limit, string? Than, IReadOnlyList<string> Conditions, YamlMapping Source)
    : Bound(Limit, Than, Conditions)
{
    /// <summary>The position that messages give for the bound.</summary>
    public SourcePosition At { get; init; } = Source.At;

    /// <summary>The position of the set's name; null if it has none.</summary>
    public SourcePosition? SetAt { get; init; }

    /// <summary>The position of the reference set's name; null if it has none.</summary>
    public SourcePosition? ThanAt { get; init; }

    /// <summary>The position of each name under <c>in</c>.</summary>
    public IReadOnlyList<SourcePosition> ConditionsAt { get; init; } = [];

    /// <summary>Its <c>min</c>, <c>max</c> and <c>within</c> as they are written.</summary>
    public IReadOnlyList<BoundEnd> Ends { get; init; } = [];

    /// <summary>Whether <c>in</c> is written, even as <c>all</c>.</summary>
    public bool HasConditions => ConditionsAt.Count > 0;

    /// <summary>The same bound with other names for its sets.</summary>
    public WrittenBound WithSetsRenamed(Func<string, string> nameOf) =>
        this with { Set = Set is null ? null : nameOf(Set), Than = Than is null ? null : nameOf(Than) };

    /// <summary>Treats <c>in: all</c> as "every condition", unless a condition is named <c>all</c>.</summary>
    public WrittenBound WithAllExpanded(IReadOnlyList<ModelVariant> conditions) =>
        Conditions is ["all"] && !conditions.Any(variant => variant.Name.Text is "all")
            ? this with { Conditions = [] } : this;

    /// <summary>Rejects references to unknown sets and conditions.</summary>
    public void Check(WrittenScenario scenario) =>
        Check(scenario, [.. SweepLines.Of(scenario.Sets).Names, .. scenario.Sets.Select(set => set.Name)]);

    /// <summary>Rejects references to unknown sets and conditions, given the valid set names.</summary>
    public void Check(WrittenScenario scenario, string[] setNames)
    {
        if (Set is not null) RejectUnknown("set", Set, SetAt!.Value, setNames);
        if (Than is not null) RejectUnknown("set", Than, ThanAt!.Value, setNames);
        if (ThanAt is { } thanAt && Than == Set)
            throw thanAt.Error($"'{Than}' would be compared with itself; name another set under 'set' or 'than'");
        string[] conditionNames =
            [VariantComparison.BaseCase, .. scenario.Conditions.Select(condition => condition.Name.Text)];
        foreach ((string name, SourcePosition at) in Conditions.Zip(ConditionsAt))
            RejectUnknown("condition", name, at, conditionNames);
    }

    private static void RejectUnknown(string noun, string name, SourcePosition at, string[] knownNames)
    {
        if (knownNames.Contains(name)) return;
        bool meansBaseCase = knownNames.Contains(VariantComparison.BaseCase)
            && name.StartsWith("base", StringComparison.OrdinalIgnoreCase);
        string advice = meansBaseCase
            ? $"write '{VariantComparison.BaseCase}' for the base case"
            : Suggestions.ListAllowed(name, knownNames);
        throw at.Error($"there is no {noun} '{name}'; {advice}");
    }
}

using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed entry of <c>limits</c> or <c>expect</c>.</summary>
/// <param name="Than">The reference set, if the limit is relative.</param>
/// <param name="In">The conditions under which it applies; empty for all.</param>
internal sealed record WrittenLimit(Limit Limit, SourcePosition At, YamlScalar? Than, IReadOnlyList<YamlScalar> In)
{
    /// <summary>The only set that the limit applies to; null for all.</summary>
    internal YamlScalar? Set { get; init; }

    /// <summary>If the limit names a line of a sweep: the sets that it judges, each with its reference set.</summary>
    internal IReadOnlyDictionary<string, string?>? Pairs { get; init; }

    /// <summary>Whether the difference from <see cref="Than"/> is a share of that set's value.</summary>
    internal bool IsRelative { get; init; }

    /// <summary>The entry's YAML; null if the limit was created in code.</summary>
    internal YamlMapping? Source { get; init; }

    /// <summary>Its <c>min</c>, <c>max</c> and <c>within</c> as they are written.</summary>
    internal IReadOnlyList<BoundEnd> Ends { get; init; } = [];

    /// <summary>Why the bound is ambiguous; empty if it is not.</summary>
    internal IReadOnlyList<BoundWarning> Warnings { get; init; } = [];

    /// <summary>Whether <c>in</c> is written, even as <c>all</c>.</summary>
    internal bool HasConditions { get; } = In.Count > 0;

    /// <summary>The limit in the form that the comparison of parameter sets uses.</summary>
    internal SetLimit AsSetLimit => new(Limit, Than?.Text, [.. In.Select(condition => condition.Text)])
    {
        Set = Set?.Text,
        ReferenceBySet = Pairs,
        IsRelative = IsRelative,
        Warnings = Warnings,
    };

    /// <summary>The same bound with other names for its sets.</summary>
    internal WrittenLimit WithSetsRenamed(Func<string, string> nameOf) => this with
    {
        Set = Set is null ? null : Set with { Text = nameOf(Set.Text) },
        Than = Than is null ? null : Than with { Text = nameOf(Than.Text) },
    };

    /// <summary>Treats <c>in: all</c> as "every condition", unless a condition is named <c>all</c>.</summary>
    internal WrittenLimit WithAllExpanded(IReadOnlyList<ModelVariant> conditions) =>
        In is [{ Text: "all" }] && !conditions.Any(variant => variant.Name.Text is "all")
            ? this with { In = [] } : this;

    /// <summary>Rejects references to unknown sets and conditions.</summary>
    public void Check(WrittenScenario scenario) =>
        Check(scenario, [.. SweepLines.Of(scenario.Sets).Names, .. scenario.Sets.Select(set => set.Name)]);

    /// <summary>Rejects references to unknown sets and conditions, given the valid set names.</summary>
    internal void Check(WrittenScenario scenario, string[] setNames)
    {
        RejectUnknown("set", [.. ((YamlScalar?[])[Set, Than]).OfType<YamlScalar>()], setNames);
        if (Than is not null && Than.Text == Set?.Text)
            throw Than.At.Error($"'{Than.Text}' would be compared with itself; name another set under 'set' or 'than'");
        RejectUnknown("condition", In,
            [VariantComparison.BaseCase, .. scenario.Conditions.Select(condition => condition.Name.Text)]);
    }

    private static void RejectUnknown(string noun, IReadOnlyList<YamlScalar> names, string[] knownNames)
    {
        foreach (YamlScalar name in names)
        {
            if (knownNames.Contains(name.Text)) continue;
            bool meansBaseCase = knownNames.Contains(VariantComparison.BaseCase)
                && name.Text.StartsWith("base", StringComparison.OrdinalIgnoreCase);
            string advice = meansBaseCase
                ? $"write '{VariantComparison.BaseCase}' for the base case"
                : Suggestions.ListAllowed(name.Text, knownNames);
            throw name.At.Error($"there is no {noun} '{name.Text}'; {advice}");
        }
    }
}

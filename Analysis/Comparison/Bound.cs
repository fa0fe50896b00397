using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>A bound that a scenario puts on its parameter sets: a limit, which rules out the sets that break it, or an
/// expectation.</summary>
/// <param name="Limit">The limit on a value or a difference.</param>
/// <param name="Than">The set whose value is subtracted first, paired by seed; null for none.</param>
/// <param name="Conditions">The conditions under which the limit applies; empty for all, including the base
/// case.</param>
internal record Bound(Limit Limit, string? Than, IReadOnlyList<string> Conditions)
{
    /// <summary>
    /// Conditions under which the limit is not checked separately, because the metric is already a probability-weighted
    /// sum over them.
    /// </summary>
    public IReadOnlyList<string> ExcludedConditions { get; init; } = [];

    /// <summary>The only set that it applies to; null for all.</summary>
    internal string? Set { get; init; }

    /// <summary>If the bound names one line of a sweep, the sets that it judges, each with its reference set; otherwise
    /// null.</summary>
    internal IReadOnlyDictionary<string, string?>? ReferenceBySet { get; init; }

    /// <summary>Whether the difference from <see cref="Than"/> is a share of that set's value.</summary>
    internal bool IsRelative { get; init; }

    /// <summary>Why the bound is ambiguous; empty if it is not.</summary>
    internal IReadOnlyList<BoundWarning> Warnings { get; init; } = [];

    /// <summary>The metric, in the unit of the bound.</summary>
    internal MetricDefinition Quantity =>
        IsRelative ? Limit.Metric with { Unit = "share", Decimals = 4 } : Limit.Metric;

    /// <summary>Whether the limit applies under a condition, or a comma-separated combination of conditions.</summary>
    /// <remarks>Expectations follow the same rule. A changed assumption or input beside the condition makes no
    /// difference.</remarks>
    public bool AppliesUnder(string condition) => !ExcludedConditions.Contains(condition)
        && (Conditions.Count == 0 || VariantPart.Decode(condition).Any(part => Conditions.Contains(part.Text)));

    /// <summary>For instance <c>publication-delay − that of before ≥ 0 s</c>.</summary>
    public string Text => TextOf(inPercent: false);

    /// <summary>The bound as an inequality, with the set and the conditions that it applies to.</summary>
    /// <param name="inPercent">Whether a share is given in percent.</param>
    internal string TextOf(bool inPercent)
    {
        string name = Limit.Metric.Name;
        string quantity = Than is null ? name : $"{name} − that of {Than}";
        string text = IsRelative
            ? (Limit with { Metric = Quantity }).TextOf($"change in {name} vs {Than}", inPercent: true)
            : Limit.TextOf(quantity, inPercent, isDifference: Than is not null);
        if (Set is not null) text += $" with {Set}";
        return Conditions.Count == 0 ? text : $"{text} in {string.Join(" and ", Conditions)}";
    }

    /// <summary>Whether the limit allows no symptom. One run with a symptom breaks it, so it needs no interval.
    /// </summary>
    internal bool ForbidsSymptoms => Limit.IsOnSymptoms() && Limit.Max is 0 && Than is null;

    /// <summary>Whether the bound judges a set's runs under a condition.</summary>
    internal bool Judges(string set, string condition) => AppliesTo(set) && AppliesUnder(condition);

    /// <summary>Whether the limit judges a set. It never judges its own reference.</summary>
    internal bool AppliesTo(string set)
    {
        if (ReferenceBySet is not null) return ReferenceBySet.ContainsKey(set);
        return Set?.Equals(set) is not false && Than?.Equals(set) is not true;
    }

    /// <summary>The set that another is compared with: in a sweep, the named line's set at the same level.</summary>
    internal string? ReferenceOf(string set) => ReferenceBySet?.GetValueOrDefault(set) ?? Than;
}

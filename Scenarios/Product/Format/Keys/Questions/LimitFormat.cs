using System.Text.Json.Nodes;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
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

/// <summary>Reads bounds on metrics, such as <c>{ metric: epoch-end-error, within: 1s }</c>.</summary>
internal static class LimitFormat
{
    private static readonly Field<string> MetricName = new("metric", Applies.Always, AmountFormat.Metric,
        "The metric to test. It may end with a period, as in `block-rate:worst` or `block-rate:5m..`.",
        isRequired: true);

    private static readonly Field<Amount> Within = new("within", Applies.Always, AmountFormat.AmountShape,
        "Met if the absolute value is at most this: 1s, 5% for a share, or a number in the metric's unit.");

    private static readonly Field<double> Min = new("min", Applies.Always, new BoundShape(), "Lower bound, inclusive.");

    private static readonly Field<double> Max = new("max", Applies.Always, new BoundShape(), "Upper bound, inclusive.");

    private static readonly Field<YamlScalar> Than = new("than", Applies.Always,
        LocatedName("a set", Scalars.CanonicalSetName),
        "A reference set: the bound applies to the paired change from it, seed by seed. A percentage is then relative "
        + "to that set's value. For a metric that is a share or per 1000, write 5% relative, or 5pp for percentage "
        + "points; a plain 5% is ambiguous there. A line of a sweep is the reference at each level.");

    internal static readonly Field<string> Set = new("set", Applies.Always, Scalars.SetName,
        "The parameter set to check, or a line of a sweep.")
    { DefaultInWords = "every set" };

    private static readonly Field<IReadOnlyList<YamlScalar>> In = new("in", Applies.Always,
        new ListShape<YamlScalar>("a list of conditions", LocatedName("a condition", Scalars.CanonicalName), 1, 100),
        "The conditions under which the bound applies, by name, or all; calm is the base case.")
    { DefaultInWords = "all" };

    public static readonly IReadOnlyList<Field> Fields = [MetricName, Within, Min, Max];

    /// <summary>
    /// The keys <c>within</c>, <c>min</c> and <c>max</c> with the extra spellings of <c>limits</c> and <c>expect</c>.
    /// </summary>
    private static readonly Field[] EndFields =
    [
        .. ((Field[])[Within, Min, Max]).Select(end => new Field<YamlNode>(end.Key, Applies.Always,
            new BoundEndShape(end.Shape, isMinOrMax: end != Within),
            $"{end.Description} With 'than', also 5% relative or 5pp."
            + (end == Within ? "" : " The word none leaves this side open on purpose."))),
    ];

    /// <summary>The keys of an entry under <c>limits</c> or <c>expect</c>.</summary>
    internal static readonly IReadOnlyList<Field> BoundFields = [MetricName, .. EndFields, Set, Than, In];

    public static readonly Field<IReadOnlyList<WrittenLimit>> Limits = new("limits", Applies.Always,
        new ListShape<WrittenLimit>("a list of limits",
            new Section<WrittenLimit>("a limit", BoundFields, section => ReadBound(section, "a limit")), 0, 100),
        "Constraints that rule out parameter sets: [ { metric: epoch-end-error, within: 1s } ]. The answer says which "
        + "sets meet them. With 'decides', it also names the best of those.");

    /// <summary>Builds a limit from its <c>metric</c>, <c>within</c>, <c>min</c> and <c>max</c> keys.</summary>
    public static Limit Read(SectionReader section) =>
        ReadRange(section, MetricCatalogue.Named(section.Get(MetricName)), "an outcome").WithWorstSide();

    /// <summary>Reads an entry of <c>limits</c> or <c>expect</c>.</summary>
    internal static WrittenLimit ReadBound(SectionReader section, string entryName)
    {
        MetricDefinition metric = MetricCatalogue.Named(section.Get(MetricName));
        YamlMapping source = section.Only(BoundFields);
        foreach (Field end in EndFields.Where(section.Has)) end.Shape.Check(section.Node(end)!);
        BoundEnd[] ends =
            [.. EndFields.Where(section.Has).Select(end => BoundEnd.Of(end.Key, (YamlScalar)section.Node(end)!))];
        bool isRelative = BoundEnd.AreRelative(ends, metric, section.Has(Than));
        // The range is read from the plain amounts: without "relative" or "pp", and without a side that is "none".
        YamlMapping amounts = source;
        foreach (BoundEnd end in ends) amounts = amounts.With(end.Key, end.IsOpen ? null : end.Amount);
        MetricDefinition inUnitOfBound = isRelative ? metric with { Unit = "share" } : metric;
        Limit range = ReadRange(new SectionReader(amounts), inUnitOfBound, entryName);
        return new WrittenLimit((range with { Metric = metric }).WithWorstSide(), section.At,
            section.GetOrDefault(Than, null!), section.GetOrDefault(In, []))
        {
            Set = section.Has(Set)
                ? Scalars.WithPosition(Scalars.SetName).Read(section.Node(Set)!) with { Text = section.Get(Set) }
                : null,
            IsRelative = isRelative,
            Source = source,
            Ends = ends,
        };
    }

    private static Limit ReadRange(SectionReader section, MetricDefinition metric, string entryName)
    {
        bool coversWholeRun = PeriodMetrics.CoversWholeRun(section.Get(MetricName));
        bool hasMinOrMax = section.Has(Min) || section.Has(Max);
        if (section.Has(Within) == hasMinOrMax)
            throw section.Error($"{entryName} needs either 'within', or min, max or both");
        if (section.Has(Within))
        {
            (Amount amount, SourcePosition position) = (section.Get(Within), section.Node(Within)!.At);
            double within = amount.InUnitOf(metric, position);
            if (amount.IsShare)
            {
                within *= AmountFormat.HundredPercentOf(metric) ?? throw position.Error(
                    $"{amount.Text} is a percentage, but {metric.Name} has the unit {metric.Unit}; "
                    + $"write {BoundEnd.KindOfAmount(metric)}");
            }

            return new Limit(metric, -within, within) { CoversWholeRun = coversWholeRun };
        }

        double? min = AmountFormat.ReadBound(section, Min, metric);
        double? max = AmountFormat.ReadBound(section, Max, metric);
        if (min > max) throw section.Error($"min {WrittenText(Min)} is above max {WrittenText(Max)}", Min);
        return new Limit(metric, min, max) { CoversWholeRun = coversWholeRun };

        string? WrittenText(Field end) => (section.Node(end) as YamlScalar)?.Text;
    }

    private static MappedShape<string, YamlScalar> LocatedName(string expected,
        Func<string, string> parse) => Scalars.WithPosition(
        new ScalarShape<string>(expected, parse, () => new JsonObject { ["type"] = "string" }));
}

/// <summary>A bound that a set must meet; otherwise the scenario fails.</summary>
/// <param name="Metric">One of <see cref="MetricCatalogue.All"/>.</param>
/// <param name="Set">The parameter set, or null for all.</param>
/// <param name="Min">Smallest value allowed, if bounded.</param>
/// <param name="Max">Largest value allowed, if bounded.</param>
internal sealed record Expectation(SourcePosition At, string Metric, string? Set, double? Min, double? Max)
{
    internal Limit Limit =>
        new(MetricCatalogue.Named(Metric), Min, Max) { CoversWholeRun = Written?.Limit.CoversWholeRun is true };

    /// <summary>The entry as it was parsed; null if the expectation was created in code.</summary>
    internal WrittenLimit? Written { get; private init; }

    internal string? Than => Written?.Than?.Text;

    /// <summary>Conditions under which it is not checked, as the metric is already a weighted sum over them.</summary>
    internal IReadOnlyList<string> NotIn { get; init; } = [];

    internal SetLimit AsSetLimit
    {
        get
        {
            SetLimit basis = Written?.AsSetLimit ?? new(Limit, Than: null, Conditions: []);
            return basis with { Limit = Limit, Set = Set, ExcludedConditions = NotIn };
        }
    }

    /// <summary>Whether <c>in</c> is written.</summary>
    internal bool HasConditions => Written?.HasConditions is true;

    internal static Expectation Of(WrittenLimit bound) =>
        new(bound.Set?.At ?? bound.At, bound.Limit.Metric.Name, bound.Set?.Text, bound.Limit.Min, bound.Limit.Max)
        { Written = bound };
}

/// <summary>An entry of <c>expect</c>.</summary>
internal static class ExpectationFormat
{
    public static readonly Section<Expectation> Section =
        new("an expectation", LimitFormat.BoundFields,
            section => Expectation.Of(LimitFormat.ReadBound(section, "an expectation")));
}

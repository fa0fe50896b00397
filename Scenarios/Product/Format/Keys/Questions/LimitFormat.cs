using System.Text.Json.Nodes;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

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

    public static readonly Field<IReadOnlyList<WrittenBound>> Limits = new("limits", Applies.Always,
        new ListShape<WrittenBound>("a list of limits",
            new Section<WrittenBound>("a limit", BoundFields, section => ReadBound(section, "a limit")), 0, 100),
        "Constraints that rule out parameter sets: [ { metric: epoch-end-error, within: 1s } ]. The answer says which "
        + "sets meet them. With 'decides', it also names the best of those.");

    /// <summary>An entry of <c>expect</c>. Messages point at its set, if it names one.</summary>
    public static readonly Section<WrittenBound> Expectation = new("an expectation", BoundFields, section =>
    {
        WrittenBound bound = ReadBound(section, "an expectation");
        return bound with { At = bound.SetAt ?? bound.At };
    });

    /// <summary>Builds a limit from its <c>metric</c>, <c>within</c>, <c>min</c> and <c>max</c> keys.</summary>
    public static Limit Read(SectionReader section) =>
        ReadRange(section, MetricCatalogue.Named(section.Get(MetricName)), "an outcome").WithWorstSide();

    /// <summary>Reads an entry of <c>limits</c> or <c>expect</c>.</summary>
    private static WrittenBound ReadBound(SectionReader section, string entryName)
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
        YamlScalar? than = section.GetOrDefault(Than, null!);
        IReadOnlyList<YamlScalar> conditions = section.GetOrDefault(In, []);
        return new WrittenBound((range with { Metric = metric }).WithWorstSide(), than?.Text,
            [.. conditions.Select(name => name.Text)], source)
        {
            Set = section.GetOrDefault(Set, null!),
            SetAt = section.Node(Set)?.At,
            ThanAt = than?.At,
            ConditionsAt = [.. conditions.Select(name => name.At)],
            IsRelative = isRelative,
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

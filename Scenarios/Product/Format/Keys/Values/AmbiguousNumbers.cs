using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Warns about unitless numbers that may have been meant in another unit.</summary>
internal static class AmbiguousNumbers
{
    /// <summary>A latency bound of at least this many seconds was probably meant in milliseconds.</summary>
    private const double ImplausibleSeconds = 100;

    /// <summary>
    /// A metric whose default equivalence margin is at most this many seconds counts as a latency, not as an outage
    /// duration.
    /// </summary>
    private const double MaxLatencyMarginSeconds = 0.25;

    /// <summary>The warnings for a scenario's equivalence margins, and for its bounds on metrics.</summary>
    public static IEnumerable<string> Notes(YamlMapping? scenario)
    {
        if (scenario is null) return [];
        IEnumerable<YamlEntry> margins = (scenario.Find("margins") as YamlMapping)?.Entries ?? [];
        IEnumerable<YamlMapping> bounds = MappingsUnder(scenario, "expect").Concat(MappingsUnder(scenario, "limits"))
            .Concat(MappingsUnder(scenario, "map", "outcome"))
            .Concat(MappingsUnder(scenario, "grid", "scoreboard", "all"));
        return [.. margins.SelectMany(NotesOnMargin), .. bounds.SelectMany(NotesOnBound)];
    }

    private static IEnumerable<string> NotesOnMargin(YamlEntry entry)
    {
        if (BareNumber(entry.Value) is not var (text, number)) yield break;
        MetricDefinition metric = MetricCatalogue.Named(AmountFormat.Metric.Read(entry.Key));
        string prefix = $"{entry.Value.At}: the margin of {metric.Name} has no unit and is read as";
        if (metric.Unit is "s")
            yield return $"{prefix} {text} s; write {text}s, {text}ms, or {text}% of the baseline";
        else if (metric.Unit is "share" && number >= 1)
            yield return $"{prefix} {AsPercent(number)} percentage points; write {AsFraction(number)} for {text} "
                + $"points, or {text}% of the baseline";
        else if (metric.Unit is not "share" && metric.Criterion.Margin.IsRelative && number >= 1)
            yield return $"{prefix} {text} {metric.Unit}; for a percentage of the baseline write {text}%";
    }

    private static IEnumerable<string> NotesOnBound(YamlMapping bounds)
    {
        if (bounds.Find("metric") is not { } name) yield break;
        MetricDefinition metric = MetricCatalogue.Named(AmountFormat.Metric.Read(name));
        bool isLatency =
            metric is { Unit: "s", Criterion.Margin: { IsRelative: false, Width: <= MaxLatencyMarginSeconds } };
        foreach (YamlEntry entry in bounds.Entries.Where(entry => entry.Key.Text is "min" or "max" or "within"))
        {
            if (BareNumber(entry.Value) is not var (text, number)) continue;
            string prefix = $"{entry.Value.At}: '{entry.Key.Text}' of {metric.Name} has no unit and is read as";
            if (isLatency && number >= ImplausibleSeconds) yield return $"{prefix} {text} s; write {text}s or {text}ms";
            else if (metric.Unit is "s" && number >= 1 && bounds.Find("than") is not null)
                yield return $"{prefix} {text} s; write {text}s, or {text}% of the reference";
            if (metric.Unit is "share" && number >= 2)
                yield return $"{prefix} {AsPercent(number)} %; for {text} % write {AsFraction(number)}";
        }
    }

    private static (string Text, double Number)? BareNumber(YamlNode node) =>
        node is YamlScalar scalar && Numeral.Normalize(scalar.Text) is { } plain
            ? (plain, double.Parse(plain, CultureInfo.InvariantCulture))
            : null;

    private static string AsPercent(double share) => FormattableString.Invariant($"{share * 100:0.######}");

    private static string AsFraction(double percent) => FormattableString.Invariant($"{percent / 100:0.########}");

    /// <summary>The mappings at the end of a path of keys, through any lists on the way.</summary>
    private static IEnumerable<YamlMapping> MappingsUnder(YamlMapping root, params string[] path) =>
        path.Aggregate((IEnumerable<YamlMapping>)[root],
            (level, key) => level.SelectMany(mapping => mapping.Find(key)?.ItemsOrSelf ?? []).OfType<YamlMapping>());
}

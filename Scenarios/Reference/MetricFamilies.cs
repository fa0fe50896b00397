using System.Text.RegularExpressions;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Reference;

/// <summary>Gives metrics whose names and definitions follow one pattern a single row of the reference.</summary>
internal static partial class MetricFamilies
{
    private const string Messages = "messages-";

    private static readonly Dictionary<RejoinClass, MetricDefinition> Starts =
        Enum.GetValues<RejoinClass>().ToDictionary(of => of, of => new ClassMetrics(of).Starts);

    /// <summary>The name and meaning of each class of process starts that has metrics.</summary>
    public static IEnumerable<string[]> Classes => Enum.GetValues<RejoinClass>()
        .Where(of => of is not RejoinClass.First)
        .Select(string[] (of) => [$"`{ClassMetrics.NameOf(of)}`", Starts[of].Meaning]);

    /// <summary>One row per family, and per other metric. Metrics share a row only if all its cells hold for each.
    /// </summary>
    public static IEnumerable<string[]> Rows(IEnumerable<MetricDefinition> metrics) => metrics
        .GroupBy(metric => string.Join('|', Row(PatternOf(metric).Name, PatternOf(metric))))
        .Select(family => RowOf([.. family]));

    private static string[] RowOf(MetricDefinition[] family)
    {
        if (family is [var only]) return Row(NameOf(only), only);
        MetricDefinition pattern = PatternOf(family[0]);
        if (IsPercentile(family[0])) return Row(string.Join(", ", family.Select(NameOf)), pattern);
        if (!IsOfMessageKind(family[0])) return Row(NameOf(pattern), pattern);
        string kinds = string.Join(", ", family.Select(metric => $"`{KindOf(metric)}`"));
        return Row(NameOf(pattern), pattern with { Meaning = $"{pattern.Meaning} The kinds are {kinds}." });
    }

    /// <summary>A definition without what sets it apart in its family.</summary>
    private static MetricDefinition PatternOf(MetricDefinition metric)
    {
        if (IsPercentile(metric))
        {
            return metric with
            {
                Name = PercentileName().Replace(metric.Name, ""),
                Meaning = PercentileWords().Replace(metric.Meaning, "Percentiles of the "),
            };
        }

        if (IsOfMessageKind(metric)) return Replaced(metric, KindOf(metric), "KIND", KindOf(metric), "KIND");
        foreach (RejoinClass of in Enum.GetValues<RejoinClass>())
        {
            if (Starts[of].Name != (metric.Among ?? metric).Name) continue;
            return Replaced(metric, ClassMetrics.NameOf(of), "CLASS", Starts[of].Meaning,
                "Process starts of a [class](#classes-of-starts).");
        }

        return metric;
    }

    private static MetricDefinition Replaced(
        MetricDefinition metric, string ownName, string placeholder, string ownWords, string commonWords) => metric with
        {
            Name = metric.Name.Replace(ownName, placeholder),
            Meaning = metric.Meaning.Replace(ownWords, commonWords),
        };

    private static bool IsPercentile(MetricDefinition metric) => PercentileName().IsMatch(metric.Name);

    private static bool IsOfMessageKind(MetricDefinition metric) =>
        metric.Name.StartsWith(Messages, StringComparison.Ordinal) && metric != PipelineMetrics.MessagesPerBlock;

    private static string KindOf(MetricDefinition metric) => metric.Name[Messages.Length..];

    private static string NameOf(MetricDefinition metric) =>
        metric.IsHeadline ? $"**`{metric.Name}`**" : $"`{metric.Name}`";

    private static string[] Row(string names, MetricDefinition metric) =>
    [
        names, metric.Unit, metric.Meaning,
        metric.Unfinished == Unfinished.Nothing ? "" : metric.Unfinished.Text, metric.Criterion.Direction,
        $"{metric.Criterion.Margin.Text(metric.Unit)}: {metric.Criterion.Why}",
        metric.FlowGo is { } flowGo ? $"`{flowGo}`" : "",
    ];

    [GeneratedRegex("-p[0-9]+$")]
    private static partial Regex PercentileName();

    [GeneratedRegex("^(?:Median(?: of the)?|[0-9]+th percentile of the) ")]
    private static partial Regex PercentileWords();
}

using System.Text.RegularExpressions;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;

namespace FlowSim.Scenarios.Reference;

/// <summary>Gives each family of metrics a single row of the reference page. A family is the percentiles of one
/// quantity, the rates per kind of case, the counts per kind of message, or one metric for each class of process start.
/// Its members are equal once <see cref="PatternOf"/> has removed what differs.</summary>
internal static partial class MetricFamilies
{
    private const string MessagesPrefix = "messages-";

    private static readonly Dictionary<RejoinClass, MetricDefinition> StartsMetricByClass =
        Enum.GetValues<RejoinClass>()
            .ToDictionary(startClass => startClass, startClass => new ClassMetrics(startClass).Starts);

    private static readonly Dictionary<CensoringPolicy, string> UnfinishedWords = new()
    {
        [CensoringPolicy.UpToTheEnd] = "counted",
        [CensoringPolicy.CountedIfOverdue] = "overdue",
        [CensoringPolicy.CountedOnceLonger] = "censored",
        [CensoringPolicy.CountedAsFailed] = "failed",
    };

    /// <summary>The word for each treatment of unfinished work, and its meaning.</summary>
    public static IEnumerable<string[]> UnfinishedRows =>
        UnfinishedWords.Select(string[] (word) => [word.Value, word.Key.Text]);

    /// <summary>The name and meaning of each class of process starts that has metrics.</summary>
    public static IEnumerable<string[]> ClassRows => Enum.GetValues<RejoinClass>()
        .Where(startClass => startClass is not RejoinClass.First)
        .Select(string[] (startClass) =>
            [$"`{ClassMetrics.NameOf(startClass)}`", StartsMetricByClass[startClass].Meaning]);

    /// <summary>One row per family, and per other metric.</summary>
    public static IEnumerable<string[]> Rows(IEnumerable<MetricDefinition> metrics) =>
        metrics.GroupBy(FamilyKeyOf).Select(family => RowOf([.. family]));

    /// <summary>The key that a family shares: the row of its pattern. Percentiles may differ in margins and in all but
    /// the first clause.</summary>
    private static string FamilyKeyOf(MetricDefinition metric)
    {
        MetricDefinition pattern = PatternOf(metric);
        if (!IsPercentile(metric)) return string.Join('|', Row(pattern.Name, pattern));
        string definition = FirstClause().Match(pattern.Meaning).Value;
        return string.Join('|', Row(pattern.Name, pattern with { Meaning = definition }, margins: ""));
    }

    private static string[] RowOf(MetricDefinition[] family)
    {
        if (family is [var only]) return Row(FormatName(only), only);
        if (IsPercentile(family[0])) return PercentileRow(family);
        MetricDefinition pattern = PatternOf(family[0]);
        if (CaseKindsOf(family[0]) is not null)
        {
            string cases = string.Join(' ', family.Select(metric => $"`{metric.Name}` counts {CaseKindsOf(metric)}."));
            return Row(string.Join(", ", family.Select(FormatName)),
                pattern with { Meaning = $"{pattern.Meaning} {cases}" });
        }

        if (!IsPerMessageKind(family[0])) return Row(FormatName(pattern), pattern);
        string kinds = string.Join(", ", family.Select(metric => $"`{KindOf(metric)}`"));
        return Row(FormatName(pattern), pattern with { Meaning = $"{pattern.Meaning} The kinds are {kinds}." });
    }

    /// <summary>The shortest definition in the family, and then what each percentile adds to it.</summary>
    private static string[] PercentileRow(MetricDefinition[] family)
    {
        MetricDefinition common = family.Select(PatternOf).MinBy(pattern => pattern.Meaning.Length)!;
        IEnumerable<string> remarks =
            from metric in family
            let ownMeaning = PatternOf(metric).Meaning
            where ownMeaning != common.Meaning
            let added = ownMeaning.Replace(common.Meaning.TrimEnd('.'), "").TrimStart('.', ':', ' ')
            select $" For {PercentileOf(metric)}: {char.ToLowerInvariant(added[0])}{added[1..]}";
        string? margins = family.DistinctBy(MarginOf).Count() == 1 ? null
            : string.Join("; ", family.Select(metric => $"{PercentileOf(metric)} {MarginOf(metric)}"));
        return Row(string.Join(", ", family.Select(FormatName)),
            common with { Meaning = common.Meaning + string.Concat(remarks) }, margins);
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

        if (CaseKindsOf(metric) is { } kinds)
            return Replaced(metric, metric.Name, placeholder: "", ownWords: $"{kinds} ", commonWords: "");
        if (IsPerMessageKind(metric)) return Replaced(metric, KindOf(metric), "KIND", KindOf(metric), "KIND");
        foreach (RejoinClass startClass in Enum.GetValues<RejoinClass>())
        {
            // The metric must count this class's starts, or a subset of them.
            if (StartsMetricByClass[startClass].Name != (metric.Denominator ?? metric).Name) continue;
            return Replaced(metric, ClassMetrics.NameOf(startClass), "CLASS", StartsMetricByClass[startClass].Meaning,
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

    private static bool IsPerMessageKind(MetricDefinition metric) =>
        metric.Name.StartsWith(MessagesPrefix, StringComparison.Ordinal) && metric != PipelineMetrics.MessagesPerBlock;

    private static string KindOf(MetricDefinition metric) => metric.Name[MessagesPrefix.Length..];

    private static string FormatName(MetricDefinition metric) =>
        metric.IsHeadline ? $"**`{metric.Name}`**" : $"`{metric.Name}`";

    private static string PercentileOf(MetricDefinition metric) => PercentileName().Match(metric.Name).Value[1..];

    /// <summary>A metric's margin and its reason; empty for the default margin, which the page's introduction
    /// gives.</summary>
    private static string MarginOf(MetricDefinition metric) => metric.Criterion.Margin == new Margin(0.01, false)
        && (metric.Criterion.MarginReason is MarginReasons.OneInHundred
            || metric.Criterion.MarginReason == Criterion.NoneIsBest.MarginReason)
            ? ""
            : $"{metric.Criterion.Margin.Text("").TrimEnd()} ({metric.Criterion.MarginReason})";

    private static string[] Row(string names, MetricDefinition metric, string? margins = null)
    {
        string direction = metric.Criterion.Preferred switch
        {
            PreferredDirection.Lower => "",
            PreferredDirection.Zero => "nearer 0",
            var other => Strings.NameOf(other),
        };
        string[] comparison =
            [UnfinishedWords.GetValueOrDefault(metric.CensoringPolicy, ""), direction, margins ?? MarginOf(metric)];
        return
        [
            names, metric.Unit,
            metric.PrometheusName is { } flowGo ? $"{metric.Meaning} In flow-go: `{flowGo}`." : metric.Meaning,
            string.Join(", ", comparison.Where(part => part.Length > 0)),
        ];
    }

    /// <summary>The kinds of case that an execution nodes' rate counts, as its definition lists them; null for any
    /// other metric.</summary>
    private static string? CaseKindsOf(MetricDefinition metric) => RateMetrics.ByRoleAndGroup
        .Where(rate => rate.Role is Role.Execution && rate.Metric.Name == metric.Name)
        .Select(rate => string.Join(", ", rate.Kinds.Select(kind => $"`{RateMetrics.NameOf(kind)}`"))).FirstOrDefault();

    [GeneratedRegex("^[^.:]*")]
    private static partial Regex FirstClause();

    [GeneratedRegex("-p[0-9]+$")]
    private static partial Regex PercentileName();

    [GeneratedRegex("^(?:Median(?: of the)?|[0-9]+(?:st|th) percentile of the) ")]
    private static partial Regex PercentileWords();
}

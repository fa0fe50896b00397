using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Reference;

/// <summary>Gives each family of metrics a single row of the reference page. A family is the percentiles of one
/// quantity, the rates per kind of case, the counts per kind of message, or one metric for each class of process start.
/// The members of the last three are equal once <see cref="PatternOf"/> has removed what differs.</summary>
internal static class MetricFamilies
{
    private static readonly Dictionary<MetricDefinition, string> MessageKindByMetric =
        Enum.GetValues<MessageKind>().ToDictionary(PipelineMetrics.MessagesOf, PipelineMetrics.NameOf);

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

    /// <summary>The key that a family shares: the quantity of its percentiles, or else the row of its
    /// pattern.</summary>
    private static string FamilyKeyOf(MetricDefinition metric)
    {
        if (metric.Percentile is { } percentile) return percentile.Quantity.Name;
        MetricDefinition pattern = PatternOf(metric);
        return string.Join('|', Row(pattern.Name, pattern));
    }

    private static string[] RowOf(MetricDefinition[] family)
    {
        if (family is [var only]) return Row(FormatName(only), only);
        if (family[0].Percentile is not null) return PercentileRow(family);
        MetricDefinition pattern = PatternOf(family[0]);
        if (CaseKindsOf(family[0]) is not null)
        {
            string cases = string.Join(' ', family.Select(metric => $"`{metric.Name}` counts {CaseKindsOf(metric)}."));
            return Row(string.Join(", ", family.Select(FormatName)),
                pattern with { Meaning = $"{pattern.Meaning} {cases}" });
        }

        if (!MessageKindByMetric.ContainsKey(family[0])) return Row(FormatName(pattern), pattern);
        string kinds = string.Join(", ", family.Select(metric => $"`{MessageKindByMetric[metric]}`"));
        return Row(FormatName(pattern), pattern with { Meaning = $"{pattern.Meaning} The kinds are {kinds}." });
    }

    /// <summary>The quantity's definition, and then what each percentile adds to it.</summary>
    private static string[] PercentileRow(MetricDefinition[] family)
    {
        IEnumerable<string> remarks =
            from metric in family
            let remark = metric.Percentile!.Remark
            where remark is not null
            select $" For {metric.Percentile!.Name}: {char.ToLowerInvariant(remark[0])}{remark[1..]}";
        string meaning = $"Percentiles of the {family[0].Percentile!.Quantity.Definition}{string.Concat(remarks)}";
        string? margins = family.DistinctBy(MarginOf).Count() == 1 ? null
            : string.Join("; ", family.Select(metric => $"{metric.Percentile!.Name} {MarginOf(metric)}"));
        return Row(string.Join(", ", family.Select(FormatName)), family[0] with { Meaning = meaning }, margins);
    }

    /// <summary>A definition without what sets it apart in its family.</summary>
    private static MetricDefinition PatternOf(MetricDefinition metric)
    {
        if (CaseKindsOf(metric) is { } kinds)
            return Replaced(metric, metric.Name, placeholder: "", ownWords: $"{kinds} ", commonWords: "");
        if (MessageKindByMetric.TryGetValue(metric, out string? kind))
            return Replaced(metric, kind, "KIND", kind, "KIND");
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

    private static string FormatName(MetricDefinition metric) =>
        metric.IsHeadline ? $"**`{metric.Name}`**" : $"`{metric.Name}`";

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
}

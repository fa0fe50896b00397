using System.Runtime.CompilerServices;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Text;

/// <summary>Formats values of one metric with a common number of decimals: enough for three significant digits of the
/// values and two of their difference, but at most the metric's own decimals. It also gives the metric's labels. The
/// static members are phrases that many reports share, such as the name of a condition.</summary>
internal sealed class MetricFormatter
{
    private static readonly HashSet<string> Prepositions =
        new(["of", "with", "without", "per", "in", "at", "by", "to", "for", "from", "after"]);

    private readonly MetricDefinition metric;
    private readonly int decimals;

    public MetricFormatter(string metric, IEnumerable<double?> values, double? difference = null)
        : this(MetricCatalogue.Named(metric), values, difference)
    {
    }

    public MetricFormatter(MetricDefinition metric, IEnumerable<double?> values, double? difference = null)
    {
        this.metric = metric;
        int maxDecimals = Math.Max(0, this.metric.Decimals - (IsShare ? 2 : 0));
        double largest = values.Select(value => Math.Abs(value ?? 0)).DefaultIfEmpty().Max();
        int needed = Math.Max(DecimalsFor(largest, digits: 3), DecimalsFor(Math.Abs(difference ?? 0), digits: 2));
        decimals = Math.Min(maxDecimals, needed);

        int DecimalsFor(double size, int digits) =>
            size == 0 ? 0 : Math.Max(0, digits - 1 - (int)Math.Floor(Math.Log10(size * Scale)));
    }

    public MetricFormatter(Contrast contrast)
        : this(contrast.Metric, [contrast.Compared.Set?.Value, contrast.Compared.Reference?.Value],
            contrast.Difference?.Value)
    {
    }

    /// <summary>The metric's name in prose.</summary>
    public string DisplayName => metric.DisplayName;

    public string Subject => SubjectOf(metric);

    /// <summary>The row label, with the unit unless the cells show it.</summary>
    public string Label => CellUnit.Length > 0 || IsUnitInName ? DisplayName : $"{DisplayName} [{metric.Unit}]";

    /// <summary>The label for running text, with the unit after a comma.</summary>
    public string LabelInText => CellUnit.Length > 0 || IsUnitInName ? DisplayName : $"{DisplayName}, {metric.Unit}";

    /// <summary>The prefix <c>absolute</c> if sets are compared by absolute value; otherwise empty.</summary>
    public string AbsolutePrefix => metric.Criterion.Preferred is PreferredDirection.Zero ? "absolute " : "";

    /// <summary>The axis label, always with the unit.</summary>
    public string Axis => (IsShare, IsUnitInName) switch
    {
        (true, _) => $"{DisplayName} (%)",
        (_, true) => DisplayName,
        _ => $"{DisplayName} ({DisplayUnit})",
    };

    /// <summary>Whether it is measured over an upgrade study's window, and so reported as a mean.</summary>
    public bool IsWindowMetric => metric.IsWindowMetric;

    internal bool IsShare => metric.Unit is "share";

    private bool IsUnitInName => DisplayName.Split(' ').Contains(metric.Unit);

    /// <summary>The displayed unit. Downtime is in minutes, as operators count it.</summary>
    private string DisplayUnit => metric == WindowMetrics.Downtime ? "min" : metric.Unit;

    /// <summary>The factor from the metric's unit to the displayed one.</summary>
    public double Scale => DisplayUnit switch { "share" => 100, "min" => 1 / 60d, _ => 1 };

    /// <summary>Cells show only percent signs and units of time. The row's label has any other unit.</summary>
    private string CellUnit => metric.Unit switch { "share" => "%", "s" => $" {DisplayUnit}", _ => "" };

    private string UnitInSentence => metric.Unit switch
    {
        _ when CellUnit.Length > 0 || IsUnitInName => CellUnit,
        "1/s" => " per second",
        _ => $" {metric.Unit}",
    };

    public Notation Notation => Notation.WithDecimals(decimals, CellUnit, Scale) with { UnitInWords = UnitInSentence };

    /// <summary>The notation of differences. Those of shares are in percentage points.</summary>
    public Notation DifferenceNotation => IsShare ? Notation.WithDecimals(decimals, " pp", Scale) : Notation;

    /// <summary>Formats an estimate. A mean is marked as such, and a censored estimate gets no interval.</summary>
    /// <param name="isSigned">Whether it is a difference.</param>
    public FormattedValue Format(IntervalEstimate estimate, bool isSigned = false) =>
        FormattedValue.Of(estimate, isSigned ? DifferenceNotation : Notation)
            .WithInterval(estimate.Censoring is CensoringKind.None) with
        {
            IsDifference = isSigned,
            // A difference has no known size if a halt left part of a run unobserved (InPart), or if one side is a wait
            // that never ends (IsEndless).
            IsUnknown = isSigned && (estimate.Censoring is CensoringKind.InPart || estimate.IsEndless),
            IsMeanPerRun = estimate.Statistic is Statistic.Mean,
        };

    public string Number(double value, bool isSigned = false) => Notation.Number(value, isSigned);

    /// <summary>A value with its unit, for a sentence.</summary>
    public RichText Text(double value) => Notation.Text(value);

    /// <summary>A value with its unit and the sign of its bound.</summary>
    public RichText FormatBounded(double value, CensoringKind censoring, bool hasUnit = true)
    {
        FormattedValue formatted = new(value, Notation, censoring);
        return formatted.MarkBound(formatted.Number + (hasUnit ? UnitInSentence : ""));
    }

    /// <summary>A possibly censored estimate, for a sentence.</summary>
    public RichText Text(IntervalEstimate estimate) => Format(estimate).Words;

    /// <summary>The size of a difference, for a sentence.</summary>
    public RichText FormatDifferenceSize(double difference) => DifferenceNotation.Text(Math.Abs(difference));

    /// <summary>Formats an estimate as a cell, such as <c>≥ 2.88 s</c> or <c>mean 0.25</c>.</summary>
    public RichText Cell(IntervalEstimate? estimate, bool isSigned = false) =>
        estimate is null ? "-" : Format(estimate, isSigned).Cell;

    /// <summary>Formats one estimate with the decimals that suit it alone, for the label of a chart.</summary>
    public static string FormatAlone(Estimate? estimate, MetricDefinition metric, bool isSigned = false)
    {
        if (IntervalEstimate.Of(estimate, metric) is not { } known) return "-";
        MetricFormatter format = isSigned ? new(metric.Name, [], known.Value) : new(metric.Name, [known.Value]);
        return (format.Format(known, isSigned) with { IsMeanPerRun = false }).Cell.Text;
    }

    /// <summary>Formats a paired difference and its CI: <c>+0.39 s (0.31 to 0.43)</c>.</summary>
    public RichText Paired(IntervalEstimate? difference) =>
        difference is null ? "-" : Format(difference, isSigned: true).Wide;

    /// <summary>Formats a CI, such as <c>90% CI 0.31 to 0.43</c>; null without one.</summary>
    public RichText? Interval(IntervalEstimate estimate) => Format(estimate).Interval();

    /// <summary>The phrase that names a condition; empty in a study without conditions.</summary>
    public static string Under(string? condition, ScenarioResult result) => condition switch
    {
        null => "",
        _ when result.Conditions is [var only] && only == condition => "",
        VariantComparison.BaseCase => " in the base case",
        _ when result.Conditions.Contains(condition) => $" under condition '{condition}'",
        _ => $" under {condition}",
    };

    /// <summary>The phrase that names a value's condition, after its period if the value depends on that.</summary>
    public static string Under(string? condition, ScenarioResult result, string metric)
    {
        // Expected downtime averages over the conditions.
        if (IsWeightedOverConditions(result, metric) && condition is VariantComparison.BaseCase) return "";

        // The downtime under one condition is not the downtime to expect of every upgrade, so even a study's only
        // condition is named.
        if (metric == WindowMetrics.Downtime.Name && result.Conditions is [var only and not VariantComparison.BaseCase])
        {
            bool wouldGoUnnamed = Under(condition, result) is "";
            if (wouldGoUnnamed) return $" under condition '{only}'";
        }

        return PeriodText.Over(result, metric, condition ?? result.Conditions[0]) + Under(condition, result);
    }

    public static string Under(Contrast contrast, ScenarioResult result) =>
        Under(contrast.Condition, result, contrast.Metric);

    /// <summary>Whether the metric is the expected downtime, which is a weighted sum over the conditions.</summary>
    public static bool IsWeightedOverConditions(ScenarioResult result, string metric) =>
        result.Downtime is not null && metric == WindowMetrics.Downtime.Name;

    /// <summary>The metric's name, followed by "is" or "are".</summary>
    public static string SubjectOf(MetricDefinition metric) =>
        $"{metric.DisplayName} {(IsPlural(metric) ? "are" : "is")}";

    /// <summary>Whether a metric's name is plural, judged by its last word before any preposition, participle or
    /// relative clause.</summary>
    public static bool IsPlural(MetricDefinition metric)
    {
        string noun = metric.DisplayName.Split(' ').TakeWhile((word, i) => i == 0 || !StartsQualifier(word)).Last();
        return noun is [.., not 's', 's'];

        static bool StartsQualifier(string word) =>
            Prepositions.Contains(word) || word is "that" || word.EndsWith("ed", StringComparison.Ordinal);
    }

    public static string Heading(string condition) => condition is VariantComparison.BaseCase ? "base case" : condition;

    /// <summary>The text with a capital first letter, unless it starts with a percentile such as <c>p99</c>.</summary>
    public static string Capitalized(string text) => text is ['p', >= '0' and <= '9', ..] or ""
        ? text
        : char.ToUpperInvariant(text[0]) + text[1..];

    [OverloadResolutionPriority(-1)]
    public static RichText Capitalized(RichText text) => text.WithOpening(Capitalized);

    /// <summary>A title as part of a sentence. An abbreviation keeps its capitals.</summary>
    public static string InLowerCase(string text) =>
        text is [var first, >= 'a' and <= 'z', ..] ? char.ToLowerInvariant(first) + text[1..] : text;

    /// <summary>A share in percent, with a decimal below 10%.</summary>
    public static RichText Percent(double share) => Notation.Share.Text(share);

    /// <summary>An estimate of an upgrade study.</summary>
    public static FormattedValue FormatForUpgradeStudy(string metric, IntervalEstimate estimate) =>
        FormattedValue.Of(estimate, NotationFor(metric, estimate.Value));

    /// <summary>The notation that suits a value in an upgrade study. Its cells have their unit.</summary>
    private static Notation NotationFor(string metric, double value)
    {
        MetricDefinition known = MetricCatalogue.Named(metric);
        if (!known.IsWindowMetric)
        {
            Notation usual = new MetricFormatter(metric, [value]).Notation;
            return usual with { Unit = usual.UnitInWords };
        }

        if (known.Unit is "share") return Notation.Rate;
        if (known == WindowMetrics.Downtime) return Notation.Downtime;
        if (known == WindowMetrics.FinalizationStall) return Notation.ForDuration(value);
        if (known.Unit is "s") return Notation.WithDecimals(0, " s");
        return ExposureMetrics.IsCount(metric) ? Notation.MeanCount : Notation.WithDecimals(1, "");
    }
}

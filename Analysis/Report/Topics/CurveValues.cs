using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the values of one metric and condition along a sweep, as in <c>2 s at 1% and 5 s at 10%</c>. A line
/// is the sets that differ only in the swept level. One line gets a sentence, and several get a list.</summary>
internal sealed class CurveValues(ScenarioResult result, CurveLine[] lines, string metric, string condition)
{
    /// <summary>With more lines than this, only two lines per strategy are reported: the one that ends lowest, and the
    /// one that ends highest.</summary>
    private const int MaxLines = 6;

    /// <summary>With more levels than this, only a line's ends and its extremes are reported.</summary>
    private const int MaxPoints = 6;

    private readonly ResultCells cells = new(result);

    /// <summary>The words that follow a line's values.</summary>
    public Func<CurveLine, string> Verdict { get; init; } = _ => "";

    /// <summary>False if an earlier line of the Answer has named the factor.</summary>
    public bool NamesAxis { get; init; } = true;

    public bool HasEveryLine => ReportedLines.Length == lines.Length;

    /// <summary>The metric as a count of runs or starts; null if it is none.</summary>
    private CountedRate? Rate => result.Divergence is null ? null : CountedRate.Of(metric);

    private CurveLine[] ReportedLines => field ??= lines.Length <= MaxLines ? lines
        : [.. lines.GroupBy(StrategyOf).SelectMany(Extremes).Distinct()];

    /// <summary>Whether the list's heading can name the levels of all its values.</summary>
    private bool SharesLevels =>
        Rate is null && !ReportedLines.Any(IsFlat) && ReportedLines.DistinctBy(ListLevels).Count() == 1;

    public RichText Text()
    {
        CurveLine[][] items =
            [.. ReportedLines.GroupBy(line => DescribeValues(line) + Verdict(line)).Select(same => same.ToArray())];
        RichText text = items is [var only] ? Sentence(only) : Join("\n  ", items.Select(ListItem).Prepend(Heading()));
        return HasEveryLine ? text : text + "\n  The other lines end between these.";
    }

    private string ListLevels(CurveLine line) =>
        SweepLabels.ListLevels([.. QuotedPoints(line).Select(point => point.Level)]);

    private RichText Sentence(CurveLine[] equalLines)
    {
        string with = equalLines[0].Name is "" ? "" : $"with {CurveLine.JoinNames(equalLines)}, ";
        string subject = MetricFormatter.Capitalized(with + Subject());
        return $"{subject} {Verb()}{DescribeValues(equalLines[0], NamesAxis)}{Verdict(equalLines[0])}.";
    }

    private RichText Heading()
    {
        string axis = SharesLevels ? $"at {ListLevels(ReportedLines[0])}"
            : $"by {SweepLabels.Axis(ReportedLines[0].Points[0].Level)}";
        return $"{MetricFormatter.Capitalized(Subject())}, {axis}:";
    }

    private RichText ListItem(CurveLine[] equalLines)
    {
        CurveLine line = equalLines[0];
        RichText values =
            SharesLevels ? Joined(QuotedPoints(line).Select(point => Words(point.Set)), "and") : DescribeValues(line);
        return $"{CurveLine.JoinNames(equalLines)}: {values}{Verdict(line)}";
    }

    private string Subject()
    {
        if (Rate is { Rate.DependsOnWindow: true } rate)
            return rate.Event + MetricFormatter.Under(condition, result, metric);
        if (Rate is { } otherRate) return otherRate.Event + MetricFormatter.Under(condition, result);
        return new DisplayNames(result).Metric(metric) + CompressionText.SimulatedSuffix(result, metric)
            + MetricFormatter.Under(condition, result, metric);
    }

    private string Verb()
    {
        if (Rate is not null) return "";
        return MetricFormatter.IsPlural(MetricCatalogue.Named(metric)) ? "are " : "is ";
    }

    /// <summary>For instance <c>in 2 of 10 runs at 1% and in 9 of 10 at 10%</c>.</summary>
    private RichText DescribeValues(CurveLine line, bool namesAxis = false)
    {
        (string set, FactorLevel level) = QuotedPoints(line)[0];
        RichText first = Words(set, hasNoun: true);
        if (IsFlat(line))
            return $"{first} at every "
                + $"level{(namesAxis ? $" {SweepLabels.Span(level, QuotedPoints(line)[^1].Level)}" : "")}";
        RichText start = $"{first} at {(namesAxis ? SweepLabels.InWords(level) : SweepLabels.Brief(level))}";
        IEnumerable<RichText> rest =
            QuotedPoints(line).Skip(1).Select(entry => Say($"{Words(entry.Set)} at {SweepLabels.Brief(entry.Level)}"));
        return Joined(rest.Prepend(start), "and");
    }

    private RichText Words(string set, bool hasNoun = false)
    {
        RichText value = cells.Words(metric, set, condition);
        if (Rate is not { } rate || cells.Format(metric, set, condition) is null) return value;
        return $"in {value}{(hasNoun ? $" {rate.NounFor(total: 0)}" : "")}";
    }

    /// <summary>The points whose values are printed: all or, of too many, the ends and the extremes.</summary>
    private (string Set, FactorLevel Level)[] QuotedPoints(CurveLine line)
    {
        // An environment's levels are in order already, from the mildest.
        (string Set, FactorLevel Level)[] all = result.Curve is null ? line.Ascending : [.. line.Points];
        if (all.Length <= MaxPoints) return all;
        var (lowest, highest) = (all.MinBy(point => ValueOf(point.Set)), all.MaxBy(point => ValueOf(point.Set)));
        return [.. all.Intersect([all[0], lowest, highest, all[^1]])];
    }

    private bool IsFlat(CurveLine line) =>
        line.Points.Count > 1 && line.Points.Select(point => Words(point.Set)).Distinct().Count() == 1;

    private string? StrategyOf(CurveLine line) =>
        result.Arms.FirstOrDefault(arm => arm.Set == line.Points[0].Set)?.Strategy;

    private CurveLine[] Extremes(IEnumerable<CurveLine> lines)
    {
        CurveLine[] sorted = [.. lines.OrderBy(line => ValueOf(QuotedPoints(line)[^1].Set) ?? double.PositiveInfinity)];
        return [sorted[0], sorted[^1]];
    }

    private double? ValueOf(string set) =>
        cells.Format(metric, set, condition)?.Value?.Value ?? result.Find(metric, set, condition)?.Compared?.Value;
}

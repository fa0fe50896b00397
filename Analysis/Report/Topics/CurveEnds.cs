using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Reads out the cells of Results at both ends of a sweep's lines, in one metric and condition. One line gets
/// a sentence, and several get a list.</summary>
internal sealed class CurveEnds(ScenarioResult result, CurveLine[] lines, string metric, string condition)
{
    /// <summary>Of more lines, the Answer has those of each strategy that end lowest and highest.</summary>
    private const int MostLines = 6;

    /// <summary>A smaller peak or dip, as a share of the higher end, is not told.</summary>
    private const double LeastTurn = 0.1;

    private readonly ResultCells cells = new(result);

    /// <summary>The words that follow a line's values.</summary>
    public Func<CurveLine, string> Verdict { get; init; } = _ => "";

    public bool HasEveryLine => Told.Length == lines.Length;

    private Tally? Counted => result.Subject.IsOfUpgrade() ? Tally.Of(metric) : null;

    private CurveLine[] Told => field ??= lines.Length <= MostLines ? lines
        : [.. lines.GroupBy(StrategyOf).SelectMany(Extremes).Distinct()];

    /// <summary>Whether the list's heading can name the levels of all its values.</summary>
    private bool SharesEnds => Counted is null && Told.All(line => Stops(line).Length == 2 && !IsFlat(line))
        && Told.Select(Span).Distinct().Count() == 1;

    public Prose Text()
    {
        CurveLine[][] items = [.. Told.GroupBy(line => Values(line) + Verdict(line)).Select(same => same.ToArray())];
        Prose text = items is [var only] ? Sentence(only) : Join("\n  ", items.Select(Item).Prepend(Heading()));
        return HasEveryLine ? text : text + "\n  The other lines end between these.";
    }

    private static string Names(CurveLine[] alike) => Joined(alike.Select(line => line.Name), "and");

    private static string Span(CurveLine line) => SweepLabels.Span(line.Points[0].Level, line.Points[^1].Level);

    private Prose Sentence(CurveLine[] alike)
    {
        string with = alike[0].Name is "" ? "" : $"with {Names(alike)}, ";
        string subject = MetricFormatter.Capitalized(with + Subject());
        return $"{subject} {Verb()}{Values(alike[0], namesAxis: true)}{Verdict(alike[0])}.";
    }

    private Prose Heading()
    {
        string axis = SharesEnds ? Span(Told[0]) : $"by {SweepLabels.Axis(Told[0].Points[0].Level)}";
        return $"{MetricFormatter.Capitalized(Subject())}, {axis}:";
    }

    private Prose Item(CurveLine[] alike)
    {
        CurveLine line = alike[0];
        Prose values = SharesEnds ? Join(" to ", Stops(line).Select(point => Words(point.Set))) : Values(line);
        return $"{Names(alike)}: {values}{Verdict(line)}";
    }

    private string Subject()
    {
        if (Counted is { Rate.DependsOnWindow: true } rate)
            return rate.Event + MetricFormatter.Under(condition, result, metric);
        if (Counted is { } tally) return tally.Event + MetricFormatter.Under(condition, result);
        return new ReadoutNames(result).Metric(metric) + CompressionText.ClockOf(result, metric)
            + MetricFormatter.Under(condition, result, metric);
    }

    private string Verb()
    {
        if (Counted is not null) return "";
        return MetricFormatter.IsPlural(MetricCatalogue.Named(metric)) ? "are " : "is ";
    }

    /// <summary>For instance <c>in 2 of 10 runs at 1% and in 9 of 10 at 10%</c>.</summary>
    private Prose Values(CurveLine line, bool namesAxis = false)
    {
        (string set, FactorLevel level) = line.Points[0];
        Prose first = Words(set, hasNoun: true);
        if (IsFlat(line)) return $"{first} at every level{(namesAxis ? $" {Span(line)}" : "")}";
        Prose start = $"{first} at {(namesAxis ? SweepLabels.InWords(level) : SweepLabels.Brief(level))}";
        IEnumerable<Prose> rest =
            Stops(line).Skip(1).Select(one => Say($"{Words(one.Set)} at {SweepLabels.Brief(one.Level)}"));
        return Joined(rest.Prepend(start), "and");
    }

    private Prose Words(string set, bool hasNoun = false)
    {
        Prose value = cells.Words(metric, set, condition);
        if (Counted is not { } tally || cells.Of(metric, set, condition) is null) return value;
        return $"in {value}{(hasNoun ? $" {tally.NounFor(0)}" : "")}";
    }

    /// <summary>A line's ends, and between them a peak or dip that they would hide.</summary>
    private (string Set, FactorLevel Level)[] Stops(CurveLine line)
    {
        var (start, end) = (line.Points[0], line.Points[^1]);
        if (line.Points.Count == 1) return [start];
        if (!IsOfUpgrade)
        {
            var turn = line.Points.MaxBy(point => BeyondEnds(line, point.Set));
            return BeyondEnds(line, turn.Set) > 0 ? [start, turn, end] : [start, end];
        }

        var peak = line.Points.MaxBy(point => ValueOf(point.Set));
        double atEnds = Math.Max(ValueOf(start.Set) ?? 0, ValueOf(end.Set) ?? 0);
        return ValueOf(peak.Set) > atEnds ? [start, peak, end] : [start, end];
    }

    /// <summary>How far a point's interval lies outside the range of its line's ends, less a tolerance.</summary>
    private double BeyondEnds(CurveLine line, string set)
    {
        if (cells.Of(metric, set, condition)?.Figure is not { } point) return 0;
        if ((ValueOf(line.Points[0].Set), ValueOf(line.Points[^1].Set)) is not ({ } first, { } last)) return 0;
        (double low, double high) = (Math.Min(first, last), Math.Max(first, last));
        return Math.Max(low - (point.High ?? point.Value), (point.Low ?? point.Value) - high) - LeastTurn * high;
    }

    private bool IsOfUpgrade => MetricCatalogue.Named(metric).IsOfWindow;

    private bool IsFlat(CurveLine line) => IsOfUpgrade && line.Points.Count > 1
        && line.Points.Select(point => Words(point.Set)).Distinct().Count() == 1;

    private string? StrategyOf(CurveLine line) =>
        result.Arms.FirstOrDefault(arm => arm.Set == line.Points[0].Set)?.Strategy;

    private CurveLine[] Extremes(IEnumerable<CurveLine> some)
    {
        CurveLine[] sorted = [.. some.OrderBy(line => ValueOf(line.Points[^1].Set) ?? double.PositiveInfinity)];
        return [sorted[0], sorted[^1]];
    }

    private double? ValueOf(string set) =>
        cells.Of(metric, set, condition)?.Figure?.Value ?? result.Find(metric, set, condition)?.Compared?.Value;
}

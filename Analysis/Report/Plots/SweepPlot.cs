using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using ScottPlot;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A sweep's metrics against its first factor, with a panel for each metric and condition.</summary>
/// <remarks>An upgrade study has a line for each set and strategy, and panels for each level of the second factor.
/// Other sweeps have a line for each level of the second factor.</remarks>
public sealed record SweepPlot(ScenarioResult Result) : Picture
{
    private const int MostPanels = 24;
    private const double Edge = 24, Gap = 30, Across = Width - 2 * Edge;

    public override int Height => PlotCanvas.HeightOf(Draw);

    internal LevelAxis Axis => new(Arms.Select(arm => arm.Factors[0]), Columns);

    /// <summary>The runs and limits; null if only the result is known.</summary>
    internal JudgedStudy? Judged { get; init; }

    private StudyArm[] Arms { get; init; } =
        [.. Result.Arms.Where(arm => Result.Sets.Contains(arm.Set, StringComparer.Ordinal))];

    private StudyArm[] Series => [.. Arms.DistinctBy(arm => arm.Series, StringComparer.Ordinal)];

    private StudyArm[][] Facets =>
        [.. Arms.GroupBy(arm => arm.Panel, StringComparer.Ordinal).Select(facet => facet.ToArray())];

    private string[] Metrics =>
    [
        .. (Result.Arms.Count > 0 ? SweepText.Metrics(Result) : []).Union(
            Result.PrimaryMetrics
                .Select(metric => Result.Arms.Count > 0 ? ExposureFigures.Shown(Result, metric) : metric)
                .Concat(Result.Limits.Select(limit => limit.Metric))
                .Where(metric => Result.Arms.Count == 0 || MetricCatalogue.Named(metric) != WindowMetrics.Halted),
            StringComparer.Ordinal)
            .DefaultIfEmpty(Result.DifferingMetrics().FirstOrDefault(ArrivalObserver.FinalP50.Name)),
    ];

    /// <summary>The metrics and conditions that have estimates.</summary>
    private (string Metric, string Condition)[] Rows =>
    [
        .. from condition in Result.Conditions
           from metric in Metrics
           where Arms.Any(arm => Result.Find(metric, arm.Set, condition)?.Estimate is not null)
           select (metric, condition),
    ];

    private int Columns => Facets.Length switch
    {
        1 => Math.Clamp(Rows.Length, 1, 2),
        2 or 4 => 2,
        _ => 3,
    };

    /// <summary>The plot of a sweep that is no upgrade study; null if fewer than two swept sets have results.</summary>
    internal static SweepPlot? Of(ScenarioResult result) =>
        SweepLabels.Arms(result) is [_, _, ..] arms ? new SweepPlot(result) { Arms = arms } : null;

    /// <summary>The plot of the estimates from critical chunks against the share of changed chunks.</summary>
    internal static SweepPlot OfHaltRisk(ScenarioResult result)
    {
        HaltRiskSweep.Point[] points = HaltRiskSweep.Of(result = new ArmLabels(result).Labelled());
        return new SweepPlot(result with
        {
            Arms = [],
            Limits = [],
            Downtime = null,
            Conditions = [.. result.Conditions.Union(points.Select(at => at.Arm.Condition), StringComparer.Ordinal)],
            PrimaryMetrics = [.. points.Select(at => at.Metric.Name).Distinct(StringComparer.Ordinal)],
            Estimates = [.. points.Select(at =>
                new MetricEstimate(at.Metric.Name, at.Metric.Unit, Key(at), at.Arm.Condition, at.Mean))],
        })
        {
            Arms = [.. points.DistinctBy(Key, StringComparer.Ordinal).Select(at => new StudyArm(Key(at), at.Arm.Set, "")
            {
                Factors = [new FactorLevel(HaltRiskSweep.Factor, Notation.Risk.Text(at.Share).Text, at.Share)],
                IsInFlowGo = result.IsInFlowGo(at.Arm.Set),
            })],
        };

        static string Key(HaltRiskSweep.Point at) => Invariant($"{at.Arm.Set} {at.Share}");
    }

    /// <summary>The panels, row by row.</summary>
    internal SweepPanel[] Panels()
    {
        LevelAxis levels = Axis;
        string[] series = [.. Series.Select(arm => arm.Series)];
        bool plotsHalts = Metrics.Contains(WindowMetrics.Halted.Name, StringComparer.Ordinal);
        var shown = (from row in Rows
                     from facet in Facets
                     select (row.Metric, row.Condition, Levels: SweepLabels.Named(facet[0].Factors.Skip(1)),
                         Marks: MarksOf(facet, row.Metric, row.Condition))).Take(MostPanels).ToArray();
        return
        [
            .. from panel in shown
               let digits = new Digits(panel.Metric, [])
               let all = shown.Where(other => other.Metric.Equals(panel.Metric, StringComparison.Ordinal))
                   .SelectMany(other => other.Marks).Select(mark => mark.Estimate)
               select new SweepPanel(panel.Condition is ArmHaltRisk.ByChance ? panel.Condition
                       : (panel.Levels + Digits.Under(panel.Condition, Result, panel.Metric)).Trim(),
                   Digits.Capitalized(digits.Axis) + CompressionText.ClockOf(Result, panel.Metric),
                   new MetricAxis(digits, all), panel.Marks)
               { IsPooled = RateMetrics.Find(panel.Metric) is not null },
        ];

        SweepMark[] MarksOf(StudyArm[] arms, string metric, string condition) =>
        [
            .. from arm in arms
               let estimate = Limited(metric, arm.Set, condition) ?? Result.Find(metric, arm.Set, condition)?.Estimate
               where estimate is not null
               select new SweepMark(1 + Array.IndexOf(series, arm.Series), levels.IndexOf(arm.Factors[0]), estimate,
                   [.. SymptomSigns.KindsOf(SymptomLabel.Behind(Result, metric, arm.Set, condition))
                       .Where(kind => !plotsHalts || kind is not SymptomKind.Halt)]),
        ];
    }

    /// <summary>The caption's sentences: the statistics, and each kind of mark that the panels have.</summary>
    internal IEnumerable<string> Caption(SweepPanel[] panels)
    {
        var kinds = panels.Index().Where(one => one.Item.Marks.Count > 0)
            .GroupBy(one => StatisticOf(one.Item), one => Letter(one.Index), StringComparer.Ordinal).ToArray();
        if (kinds.Length == 0) yield return "Nothing was measured.";
        foreach (var kind in kinds) yield return (kinds.Length > 1 ? string.Join(", ", kind) + " " : "") + kind.Key;
        SweepMark[] marks = [.. panels.SelectMany(panel => panel.Marks)];
        string hidden = string.Concat(
            Metrics.Select(metric => CompressionText.Hidden(Result, metric) is { } why ? $"{why}, or " : ""));
        foreach (Bound bound in marks.Select(mark => mark.Estimate.Censoring).Except([Bound.None]).Order())
        {
            yield return bound is Bound.InPart ? "Hollow mark: measured only until a halt."
                : $"Hollow mark with {Bounded.Sign(bound).Trim()}: {(bound is Bound.AtLeast ? "a lower" : "an upper")} "
                    + $"bound, as {hidden}runs halted or ended first.";
        }

        if (marks.Any(mark => mark.Estimate is { Level: not null } and ({ Low: null } or { High: null })))
            yield return "A bar without a cap is open-ended.";
        bool hasZeroCount = Metrics.Any(ExposureMetrics.IsCount)
            && Result.Divergence?.Arms.Any(arm => arm.Exposure is { IsZero: true }) is true;
        if (hasZeroCount || marks.Any(mark => mark.Estimate is { Statistic: Statistic.Share, High: 0 }))
            yield return $"A value of 0 without a bar is 0 {DivergenceRows.ByConstruction}.";
        foreach (string signs in SignsOf(panels).Caption) yield return signs;
        string[] proposed = [.. Arms.Where(arm => !arm.IsInFlowGo && IsInFlowGo(arm.Series))
            .Select(arm => SweepLabels.Named(arm.Factors)).Distinct(StringComparer.Ordinal)];
        if (proposed.Length > 0) yield return $"Not in flow-go: {string.Join("; ", proposed)}.";
        if (Result.HaltRisk?.Estimated is [_, ..] estimated) yield return HaltRiskText.Assumptions(estimated);
        if (Result.TimeCompression is not null) yield return "The study's durations were compressed.";
        if (Rows.Length * Facets.Length > panels.Length)
            yield return Invariant($"These are the first {panels.Length} of {Rows.Length * Facets.Length} panels.");
    }

    protected override Plot Draw(bool isSvg) => PlotCanvas.Of(Draw);

    private static string Letter(int panel) => $"({(char)('a' + panel)})";

    private bool IsInFlowGo(string series) =>
        Arms.Any(arm => arm.IsInFlowGo && arm.Series.Equals(series, StringComparison.Ordinal));

    private static SymptomSigns SignsOf(SweepPanel[] panels) =>
        new(panels.SelectMany(panel => panel.Marks).SelectMany(mark => mark.Symptoms));

    /// <summary>A mean count with the interval that its limit is checked against; null without a limit.</summary>
    private IntervalEstimate? Limited(string metric, string set, string condition) => (
        from limit in Judged?.Shortlist?.Limits ?? []
        where limit is { Than: null, Limit: { IsDistance: false, Metric: { CountsCases: true, IsOfWindow: false } } }
        from world in Judged!.Worlds
        where (limit.Limit.Metric.Name, world.Condition) == (metric, condition)
        select IntervalEstimate.OfLimited(
            limit.EstimateOf(set, new RunsThere(condition, world.Judged.Runs)), limit.Limit.Metric)).FirstOrDefault();

    private string StatisticOf(SweepPanel panel) =>
        panel switch
        {
            { IsPooled: true } => "Rates pooled",
            { Marks: [{ Estimate.Statistic: Statistic.Median }, ..] } => "Medians",
            _ => "Means",
        } + $" over {Strings.Count(Result.Seeds, "seed")}"
        + (panel.Marks.Max(mark => mark.Estimate.Level) is { } level
            ? Invariant($"; bars are {100 * level:0}% confidence intervals.")
            : ", without confidence intervals.");

    /// <summary>Draws from top to bottom, and returns the height.</summary>
    private int Draw(PlotCanvas canvas)
    {
        (SweepPanel[] panels, LevelAxis levels, int columns) = (Panels(), Axis, Columns);
        canvas.Write(Result.Scenario, Edge, Edge, Alignment.UpperLeft).LabelFontSize = 30;
        double y = DrawLegend(canvas, Edge + 50), width = (Across + Gap) / columns - Gap;
        double height = columns == 1 ? 640 : 400;
        double margin = panels.Select(panel => panel.Margin(height)).DefaultIfEmpty().Max();
        var groups = panels.Index().Chunk(Math.Max(Facets.Length, columns));
        foreach (var row in groups.SelectMany(all => all.Chunk(columns)))
        {
            double top = y;
            foreach ((int column, (int index, SweepPanel panel)) in row.Index())
            {
                string title = panels.Length > 1 ? $"{Letter(index)} {panel.Title}".TrimEnd() : panel.Title;
                top = Math.Max(top,
                    12 + canvas.Write(PlotCanvas.Wrap(title, width - margin), Left(column), y, Alignment.UpperLeft));
            }

            foreach ((int column, (_, SweepPanel panel)) in row.Index())
            {
                PixelRect box = new((float)Left(column), (float)(Left(column) + width - margin),
                    (float)(top + height), (float)top);
                y = Math.Max(y, panel.Draw(canvas, box, levels, Series.Length, SignsOf(panels)) + Gap);
            }
        }

        string[] caption = PlotCanvas.Wrap(string.Join(' ', Caption(panels)), Across);
        return (int)(canvas.Write(caption, Edge, y, Alignment.UpperLeft) + Edge);

        double Left(int column) => Edge + column * (width + Gap) + margin;
    }

    private double DrawLegend(PlotCanvas canvas, double y)
    {
        const double Symbol = 30;
        double x = Edge, end = y;
        foreach ((int i, StudyArm arm) in Series.Index())
        {
            string name = (Described(arm.Series) + (IsInFlowGo(arm.Series) ? "" : ArmLabels.NotInFlowGo)).Trim();
            if (name.Length == 0) return y;
            double width = Symbol + PlotCanvas.WidthOf(name);
            if (x + width > Edge + Across) (x, y) = (Edge, end);
            canvas.Mark(x + 11, y + PlotCanvas.LineHeight / 2, i + 1);
            end = canvas.Write(PlotCanvas.Wrap(name, Across - Symbol), x + Symbol, y, Alignment.UpperLeft);
            x += width + Gap;
        }

        return end + 20;
    }
}

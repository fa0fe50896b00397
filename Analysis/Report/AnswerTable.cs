using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The few figures beside an answer: on a terminal a line each, and never more than a glance takes in.
/// </summary>
/// <remarks>One set or two have a row per metric: those that the scenario names, then those that differ by the most
/// margins. More sets have a row each, the best first. Everything else is in the files.</remarks>
public static class AnswerTable
{
    private const int MostRows = 9;

    /// <summary>The table of a judged study.</summary>
    /// <param name="judged">The study.</param>
    /// <param name="named">Metrics that the scenario names beside those that decide.</param>
    public static SummaryTable Of(JudgedStudy judged, IReadOnlySet<string> named) =>
        judged.Study.Sets.Count > 2 ? Ranked(judged) : PerMetric(judged, named);

    /// <summary>The metrics that it shows of two sets: what decides, and what they differ in most.</summary>
    public static IReadOnlyList<JudgedMetric> Shown(JudgedStudy judged, IReadOnlySet<string> named) =>
        [.. InOrder(judged, named).Take(MostRows)];

    private static SummaryTable PerMetric(JudgedStudy judged, IReadOnlySet<string> named)
    {
        IReadOnlyList<string> sets = judged.Study.Sets;
        IReadOnlyList<JudgedMetric> shown = Shown(judged, named);
        string n = FormattableString.Invariant($"n={judged.Study.Seeds}");
        return sets.Count == 1
            ? Table(judged, shown, ["metric", $"{StackedTable.Statistic(shown)}, {n}"],
                [.. shown.Select(metric => (string[])[metric.Metric.Heading, metric.Baseline.Any is { } any
                    ? CountText.Long(metric.Baseline, any, metric.Metric)
                    : Cell(judged, metric.Baseline, metric.Metric)])])
            : Table(judged, shown, ["metric", sets[0], sets[1], $"difference, {n}", "verdict"],
                [.. shown.Select(metric => RowOf(judged, metric, metric.Others[0]))]);
    }

    private static string[] RowOf(JudgedStudy judged, JudgedMetric metric, Judged other) =>
    [
        metric.Metric.Heading, Cell(judged, metric.Baseline, metric.Metric, hasInterval: false),
        Cell(judged, other.Figure, metric.Metric, hasInterval: false),
        StackedTable.DifferenceText(other, metric.Metric, judged.Study.Seeds), StackedTable.VerdictText(other),
    ];

    private static SummaryTable Ranked(JudgedStudy judged)
    {
        JudgedMetric metric = judged.Decisive > 0 ? judged.Metrics[0]
            : judged.Metrics.First(one => one.Metric.IsHeadline && one.Criterion.IsHigherGood is not null);
        IReadOnlyList<SetFigure> sets = [metric.Baseline, .. metric.Others.Select(other => other.Figure)];
        IEnumerable<SetFigure> ranked = judged.Decisive > 0 && Ranking.Of(judged, metric) is { } ranking
            ? [.. ranking.Groups.SelectMany(group => group.Sets), .. ranking.LeftOut]
            : sets;
        List<string[]> rows = [.. ranked.Select(set => SetRow(judged, metric, sets.ToList().IndexOf(set)))];
        if (rows.Count > MostRows)
        {
            int more = rows.Count - MostRows + 1;
            rows.RemoveRange(MostRows - 1, more);
            rows.Add([FormattableString.Invariant($"{more} more"), "", "", ""]);
        }

        return Table(judged, [metric], [metric.Metric.Heading,
            FormattableString.Invariant($"{StackedTable.Statistic([metric])}, n={judged.Study.Seeds}"),
            $"− {judged.Study.Sets[0]}", "verdict"], rows);
    }

    private static string[] SetRow(JudgedStudy judged, JudgedMetric metric, int set)
    {
        SetFigure figure = set == 0 ? metric.Baseline : metric.Others[set - 1].Figure;
        string cell = judged.Broken[set].All > 0
            ? judged.Broken[set].Text(figure.Runs)
            : Cell(judged, figure, metric.Metric);
        return set == 0
            ? [figure.Set, cell, "", "baseline"]
            : [figure.Set, cell, StackedTable.DifferenceText(metric.Others[set - 1], metric.Metric, judged.Study.Seeds),
                StackedTable.VerdictText(metric.Others[set - 1])];
    }

    private static SummaryTable Table(JudgedStudy judged, IReadOnlyList<JudgedMetric> shown,
        IReadOnlyList<string> header, IReadOnlyList<IReadOnlyList<string>> rows) =>
        new("", header, rows, [.. SummaryTable.LoadNotes(judged.Study), .. CountText.UndetectedNotes(shown)]);

    /// <summary>What the scenario names comes first, then what the sets differ in, by margins; a lone set has what
    /// went wrong before what only some worlds have, and that before what all have.</summary>
    internal static IEnumerable<JudgedMetric> InOrder(JudgedStudy judged, IReadOnlySet<string> named) =>
        judged.Metrics.Select((metric, i) => (Metric: metric, Decides: i < judged.Decisive))
            .Where(one => one.Decides || named.Contains(one.Metric.Metric.Name)
                || (one.Metric.Metric.IsHeadline && IsMeasured(one.Metric)))
            .OrderBy(one => one.Decides ? 0 : named.Contains(one.Metric.Metric.Name) ? 1 : 2)
            .ThenByDescending(one => Weight(one.Metric))
            .Select(one => one.Metric);

    private static bool IsMeasured(JudgedMetric metric) =>
        metric.Baseline.Estimate is not null || metric.Others.Any(other => other.Figure.Estimate is not null);

    private static double Weight(JudgedMetric metric) =>
        metric.Others.Count == 0
            ? metric.Metric.IsTrouble && metric.Baseline.Worst?.Value > 0 ? 3
                : metric.Metric.CountsCases ? 2
                : metric.Metric.IsOccasional ? 1 : 0
        : metric.Margin is > 0 and { } margin
            ? metric.Others.Where(other => other.Claim is Claim.Better or Claim.Worse or Claim.Differs)
                .Max(other => Math.Abs(other.Difference?.Value ?? 0) / margin as double?) ?? 0
            : 0;

    private static string Cell(
        JudgedStudy judged, SetFigure figure, MetricDefinition metric, bool hasInterval = true) =>
        StackedTable.FigureText(figure, metric, judged.Study.Seeds, hasInterval, far: "");
}

/// <summary>A judged study for a terminal: the sets stand below each other, so that it is as wide for ten as for two.
/// </summary>
/// <remarks>The number of runs stands in the heading, and in a cell only where it differs. What else
/// <see cref="CompareTable"/> says of a figure is in the files.</remarks>
public static class StackedTable
{
    /// <summary>The table of some metrics.</summary>
    /// <param name="judged">The study.</param>
    /// <param name="isShown">Which metrics; what is left out changes no verdict.</param>
    public static SummaryTable Of(JudgedStudy judged, Predicate<MetricDefinition> isShown)
    {
        int seeds = judged.Study.Seeds;
        JudgedMetric[] shown = [.. judged.Metrics.Where(metric => isShown(metric.Metric))];
        List<IReadOnlyList<string>> rows = [.. shown.SelectMany(metric => RowsOf(metric, seeds))];
        string statistic = FormattableString.Invariant($"{Statistic(shown)}, n={seeds}");
        string[] header = ["metric", statistic, $"− {judged.Study.Sets[0]}", "verdict"];
        string[] far = rows.Any(row => row[1].EndsWith('*'))
            ? ["*: the worst run lies far outside the interval; the file with all metrics has it"]
            : [];
        return new SummaryTable(CompareTable.TitleOf(judged), header, rows,
        [
            "first line of a metric: its unit, what counts as equal, and which way is good", .. far,
            .. CountText.UndetectedNotes(shown), .. CompareTable.NotesOf(judged),
        ]);
    }

    /// <summary>The heading of a column of values. Counts of failures are means, and each says so.</summary>
    internal static string Statistic(IReadOnlyList<JudgedMetric> shown) =>
        !shown.Any(metric => metric.Metric.CountsCases) ? "median"
        : shown.All(metric => metric.Metric.CountsCases) ? "per run"
        : "median unless marked";

    /// <summary>Unit, margin and good direction of a metric, and a row per set.</summary>
    private static IEnumerable<IReadOnlyList<string>> RowsOf(JudgedMetric metric, int seeds)
    {
        MetricDefinition of = metric.Metric;
        yield return [of.Name, of.Unit, metric.Criterion.Margin.Text(of.Unit), metric.Criterion.Direction];
        yield return [NameOf(metric.Baseline), FigureText(metric.Baseline, of, seeds), "", ""];
        foreach (Judged other in metric.Others)
        {
            yield return
            [
                NameOf(other.Figure), FigureText(other.Figure, of, seeds),
                DifferenceText(other, of, seeds), VerdictText(other),
            ];
        }
    }

    private static string NameOf(SetFigure figure) => $"  {figure.Set}";

    /// <summary>The difference from the baseline, with its interval.</summary>
    internal static string DifferenceText(Judged other, MetricDefinition of, int seeds) =>
        other.Difference is not { } difference ? "-"
        : difference.Bound == Bound.InPart ? "unknown"
        : of.CountsCases ? CountText.Difference(difference, of) + RunsText(difference, seeds)
        : difference.ToCellText(of.Decimals, isDifference: true)
            + Estimate.MeanText(other.MeanBeside, of.Decimals, isDifference: true) + RunsText(difference, seeds);

    /// <summary>A figure, with what its runs left out.</summary>
    /// <param name="figure">The figure.</param>
    /// <param name="metric">Of what.</param>
    /// <param name="seeds">Seeds of the study; fewer runs are told.</param>
    /// <param name="hasInterval">Whether its interval stands beside it.</param>
    /// <param name="far">What marks a figure of which some run is far off.</param>
    internal static string FigureText(
        SetFigure figure, MetricDefinition metric, int seeds, bool hasInterval = true, string far = "*")
    {
        if (figure.Estimate is not { } estimate) return "-";
        if (figure.Any is { } any) return CountText.Short(figure, any, metric);
        string text = (hasInterval ? estimate.ToCellText(metric.Decimals) : estimate.ToValueText(metric.Decimals))
            + Estimate.MeanText(figure.MeanBeside, metric.Decimals) + RunsText(estimate, seeds);
        return estimate.Bound == Bound.InPart ? $"{text} until it stood still"
            : SummaryTable.FarOff(figure, metric) is null ? text
            : text + far;
    }

    private static string RunsText(Estimate estimate, int seeds) =>
        estimate.N == seeds ? "" : FormattableString.Invariant($" (n={estimate.N})");

    internal static string VerdictText(Judged judged) =>
        judged is { Claim: Claim.Undecided, SeedsNeeded: { } all, Sample.N: var now }
            ? FormattableString.Invariant($"undecided +{Math.Max(1, all - now)}")
            : CompareTable.Name(judged);
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>A grid as tables: cases down, strategies across.</summary>
public static class GridTables
{
    private const string None = "-";

    /// <summary>More strategies do not fit beside each other on a terminal.</summary>
    private const int MostAcross = 4;

    /// <summary>What a terminal shows: the scoreboard, or else who comes to a wrong result.</summary>
    public static SummaryTable Headline(GridStudy grid) =>
        grid.Scoreboard.Count == 0 ? Manifest(grid, grid.Sensitivities[0])
        : grid.Strategies.Count > MostAcross ? ScoresByNumber(grid)
        : Scores(grid);

    /// <summary>All of them.</summary>
    public static IReadOnlyList<SummaryTable> Of(GridStudy grid) =>
    [
        .. grid.Scoreboard.Count > 0 ? (IEnumerable<SummaryTable>)[Scores(grid)] : [],
        .. grid.Sensitivities.Select(sensitivity => Manifest(grid, sensitivity)),
        .. grid.Sensitivities.Select(sensitivity => AfterAnHour(grid, sensitivity)),
        Exposed(grid, grid.Sensitivities[^1]),
        .. grid.Sensitivities.Select(sensitivity => Undetected(grid, sensitivity)),
        .. grid.Sensitivities.Select(sensitivity => Found(grid, sensitivity)),
        .. GridCell.Losses.Select(metric => Lost(grid, metric)),
    ];

    private static SummaryTable Exposed(GridStudy grid, double sensitivity) => Matrix(grid, "exposed starts",
        [
            "starts that executed or verified a block with the wrong rules; at the lowest sensitivity, where the "
                + "fewest nodes exit after diverging",
            RatesTable.StartsNote,
        ], (cell, _) => CountText.OfStarts(cell.Exposed, cell.Starts), sensitivity);

    private static SummaryTable Manifest(GridStudy grid, double sensitivity) => Matrix(grid,
        "diverged process starts (not a divergence rate)",
        ["starts with a wrong state or result", RatesTable.StartsNote],
        (cell, _) => CountText.OfStarts(cell.Manifest, cell.Starts), sensitivity);

    private static SummaryTable AfterAnHour(GridStudy grid, double sensitivity) => Matrix(grid,
        "expected share of starts that diverge within an hour of exposure",
        [
            "extrapolated to a node that is early, late or behind by an hour: the mean of 1 − (1 − s)^k over all "
                + "starts, ± half of its 95% CI; k is the number of chunks in an hour if the start was exposed, else 0",
            RatesTable.StartsNote,
        ], (cell, _) => cell.AfterAnHour is { } chance ? chance.ToShortText(3) : None, sensitivity);

    private static SummaryTable Undetected(GridStudy grid, double sensitivity) => Matrix(grid,
        $"diverged starts {CountText.NotDetected}",
        ["censored: a longer run may detect them; - where no start diverged", RatesTable.StartsNote],
        (cell, _) => CountText.OfStarts(cell.Undetected, CountText.Successes(cell.Manifest, cell.Starts))
            + CountText.Followed(cell.FollowUp), sensitivity);

    private static SummaryTable Found(GridStudy grid, double sensitivity) => Matrix(grid, "time to detection (s)",
        [
            "from a run's first wrong block to its detection: median over runs [CI of at least 90%]; a run that ends "
                + "first is censored and ranks last; - where no start diverged",
        ],
        (cell, _) => cell.Found is not { } found ? None
            : double.IsInfinity(found.Value) ? $"censored: {CountText.NotDetected} in half of the runs or more"
            : found.ToCellText(0), sensitivity);

    private static SummaryTable Lost(GridStudy grid, MetricDefinition metric) => Matrix(grid,
        $"{metric.Name} (s per run)",
        [
            metric.Meaning,
            $"mean ± half of its 95% CI; in parentheses the difference from the same strategy's '{grid.Cases[0].Name}'"
                + ", paired by seed; censored: the run ended first, so the mean is a bound",
        ], (cell, _) => LossText(cell, metric), grid.Sensitivities[0]);

    private static SummaryTable Matrix(
        GridStudy grid, string title, IReadOnlyList<string> notes, Func<GridCell, string, string> text,
        double sensitivity)
    {
        List<IReadOnlyList<string>> rows = [];
        foreach (GridCase one in grid.Cases)
        {
            rows.Add([one.Name, ClassText(one), .. grid.Strategies.Select(strategy =>
                text(grid.Cell(strategy, one, sensitivity), strategy))]);
        }

        string change = double.IsNaN(sensitivity) ? "with each behaviour's own sensitivity"
            : FormattableString.Invariant($"if the new rules change {100 * sensitivity:0.#######}% of chunks");
        return new SummaryTable($"{grid.Scenario}: {title}, {change}", ["case", "starts of", .. grid.Strategies], rows,
            [.. notes, CoverageText(grid, sensitivity)]);
    }

    private static SummaryTable Scores(GridStudy grid)
    {
        List<IReadOnlyList<string>> rows = [];
        List<string> notes =
            ["met: every seed meets it; not always: some do. At the first sensitivity; seeds that meet it of all"];
        if (grid.Scoreboard.Any(score => score.Idle > 0))
            notes.Add("no such start: under some seeds a case had none of the starts that the criterion asks about");
        foreach (IGrouping<string, GridScore> criterion in
            grid.Scoreboard.GroupBy(score => score.Criterion, StringComparer.Ordinal))
        {
            rows.Add([criterion.Key, "", .. criterion.Select(score =>
                FormattableString.Invariant($"{score.Verdict} ({score.Met} of {score.Seeds})"))]);
            IEnumerable<string> conditions = criterion.First().Conditions
                .Select(condition => $"{condition.Outcome.Text} in {condition.Case}");
            notes.Add($"{criterion.Key}: {string.Join(" and ", conditions)}");
        }

        return new SummaryTable($"{grid.Scenario}: scoreboard", ["criterion", "", .. grid.Strategies], rows, notes);
    }

    /// <summary>A line per strategy; criteria have numbers, as their names do not fit beside each other.</summary>
    private static SummaryTable ScoresByNumber(GridStudy grid)
    {
        string[] criteria = [.. grid.Scoreboard.Select(score => score.Criterion).Distinct(StringComparer.Ordinal)];
        return new SummaryTable($"{grid.Scenario}: which criteria are met",
            ["strategy", .. criteria.Select((_, i) => (i + 1).ToString(CultureInfo.InvariantCulture))],
            [
                .. grid.Strategies.Select(strategy => (IReadOnlyList<string>)
                    [strategy, .. criteria.Select(criterion => ShortText(grid.Scoreboard.First(score =>
                        string.Equals(score.Criterion, criterion, StringComparison.Ordinal)
                        && string.Equals(score.Strategy, strategy, StringComparison.Ordinal))))]),
            ],
            [.. criteria.Select((criterion, i) => FormattableString.Invariant($"{i + 1}: {criterion}"))]);
    }

    private static string ShortText(GridScore score) => score.Verdict switch
    {
        "met" => "yes",
        "not met" => "no",
        "not always" => FormattableString.Invariant($"{score.Met}/{score.Seeds}"),
        "no such start" => None,
        "incomplete" => "?",
        _ => throw new InvalidOperationException($"{score.Verdict} has no short text"),
    };

    private static string ClassText(GridCase one) =>
        (one.Class is { } of ? ClassMetrics.NameOf(of) : "restarts and new nodes")
        + (one.Nodes is { } nodes ? $" at {string.Join(", ", nodes.Order(StringComparer.Ordinal))}" : "");

    private static string CoverageText(GridStudy grid, double sensitivity)
    {
        int[] runs = [.. grid.Cells.Where(cell => cell.Sensitivity.Equals(sensitivity)).Select(cell => cell.Runs)];
        string count = runs.Min() < runs.Max() ? FormattableString.Invariant($"{runs.Min()} to {runs.Max()} runs")
            : runs[0] == 1 ? "1 run" : FormattableString.Invariant($"{runs[0]} runs");
        string planned = runs.Min() < grid.Seeds ? FormattableString.Invariant($" of {grid.Seeds} planned") : "";
        string whose = grid.Role is { } role ? $"; only starts of {role.ToString().ToLowerInvariant()} nodes" : "";
        return $"{count} per cell{planned}{whose}; CIs are approximate and clustered by run; operators' response "
            + "times are assumptions";
    }

    private static string LossText(GridCell cell, MetricDefinition metric)
    {
        foreach (GridLoss loss in cell.Lost)
        {
            if (loss.Metric != metric || loss.Mean is not { } mean) continue;
            return Text(mean, isDifference: false)
                + (loss.More is { } more ? $" ({Text(more, isDifference: true)})" : "")
                + (mean.Unfinished == 0 ? ""
                    : FormattableString.Invariant($"; censored in {mean.Unfinished} of {mean.N} runs"));
        }

        return None;
    }

    private static string Text(Estimate seconds, bool isDifference) => seconds.Bound switch
    {
        Bound.None => seconds.ToCellText(1, isDifference),
        Bound.InPart when isDifference => "unknown",
        _ => seconds.ToValueText(1, isDifference),
    };
}

/// <summary>What a grid says of its strategies, before any table: by what they differ in first.</summary>
/// <remarks>It counts what happened and tests nothing; intervals are in the tables.</remarks>
public static class GridAnswer
{
    /// <summary>A sentence for the scoreboard, for wrong results and for the time until all was normal again.</summary>
    public static IReadOnlyList<string> Of(GridStudy grid)
    {
        (string Text, bool IsAlike)?[] all =
        [
            grid.Scoreboard.Count == 0 ? null
                : Order(grid, "criteria that every run meets", strategy => -Met(grid, strategy), MetText),
            Order(grid, "cases in which a start diverges",
                strategy => WithStarts(grid, strategy) is > 0 and { } cases
                    ? Wrong(grid, strategy) / (double)cases
                    : null,
                strategy => FormattableString.Invariant(
                    $"{Wrong(grid, strategy)} of {WithStarts(grid, strategy)}")),
            Order(grid, "network recovery time per run", strategy => Lost(grid, strategy),
                strategy => (IsOver(grid, strategy) ? "" : "≥ ")
                    + FormattableString.Invariant($"{Lost(grid, strategy):F1} s")),
        ];
        return [.. all.OfType<(string Text, bool IsAlike)>().OrderBy(one => one.IsAlike).Select(one => one.Text)];

        string MetText(string strategy) => FormattableString.Invariant(
            $"{Met(grid, strategy)} of {grid.Scoreboard.Count(score => IsOf(score.Strategy, strategy))}");
    }

    private static (string, bool)? Order(
        GridStudy grid, string what, Func<string, double?> figure, Func<string, string> text)
    {
        (string Name, double Value)[] known = [.. grid.Strategies
            .Select(strategy => (strategy, figure(strategy))).Where(one => one.Item2 is not null)
            .Select(one => (one.strategy, one.Item2!.Value)).OrderBy(one => one.Item2)];
        if (known.Length == 0) return null;
        IEnumerable<string> groups = known.GroupBy(one => text(one.Name), StringComparer.Ordinal)
            .Select(same => $"{string.Join(" and ", same.Select(one => one.Name))} {same.Key}");
        string[] said = [.. groups];
        return said.Length == 1 && known.Length > 1
            ? ($"{what}: {text(known[0].Name)} with every strategy", true)
            : ($"{what}{(known.Length > 1 ? ", best first" : "")}: {string.Join("; ", said)}", false);
    }

    private static int Met(GridStudy grid, string strategy) =>
        grid.Scoreboard.Count(score => IsOf(score.Strategy, strategy) && score.Verdict is "met");

    /// <remarks>Cases and not starts: strategies differ in how many starts each case has.</remarks>
    private static int Wrong(GridStudy grid, string strategy) =>
        Cells(grid, strategy).Count(cell => cell.Manifest?.Value > 0);

    /// <remarks>A case without the starts that it is about says nothing of the strategy.</remarks>
    private static int WithStarts(GridStudy grid, string strategy) =>
        Cells(grid, strategy).Count(cell => cell.Starts > 0);

    private static double? Lost(GridStudy grid, string strategy)
    {
        Estimate[] lost = [.. Losses(grid, strategy)];
        return lost.Length == 0 ? null : lost.Average(mean => mean.Value);
    }

    private static bool IsOver(GridStudy grid, string strategy) =>
        Losses(grid, strategy).All(mean => mean.Bound == Bound.None);

    private static IEnumerable<Estimate> Losses(GridStudy grid, string strategy) =>
        Cells(grid, strategy).SelectMany(cell => cell.Lost)
            .Where(loss => loss.Metric == DivergenceMetrics.NormalAfter)
            .Select(loss => loss.Mean).OfType<Estimate>();

    private static IEnumerable<GridCell> Cells(GridStudy grid, string strategy) =>
        grid.Cells.Where(cell => IsOf(cell.Strategy, strategy) && cell.Sensitivity.Equals(grid.Sensitivities[0]));

    private static bool IsOf(string one, string strategy) => string.Equals(one, strategy, StringComparison.Ordinal);
}

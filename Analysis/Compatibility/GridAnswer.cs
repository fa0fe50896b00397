using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

// Replaced by the tables of ResultText.Of.
public static partial class GridTables
{
    /// <summary>The most strategies that fit side by side on a terminal.</summary>
    private const int MostAcross = 4;

    /// <summary>
    /// The table for the terminal: the scoreboard or, without one, the process starts with incorrect results.
    /// </summary>
    public static SummaryTable Headline(GridStudy grid) =>
        grid.Scoreboard.Count == 0 ? Manifest(grid, grid.Sensitivities[0])
        : grid.Strategies.Count > MostAcross ? ScoresByNumber(grid)
        : Scores(grid);

    /// <summary>One row per strategy; criteria are numbered, as their names do not fit side by side.</summary>
    private static SummaryTable ScoresByNumber(GridStudy grid)
    {
        string[] criteria = [.. grid.Scoreboard.Select(score => score.Criterion).Distinct()];
        return new SummaryTable($"{grid.Scenario}: which criteria are met",
            ["strategy", .. criteria.Select((_, i) => (i + 1).ToString(CultureInfo.InvariantCulture))],
            [
                .. grid.Strategies.Select(strategy => (IReadOnlyList<string>)
                    [strategy, .. criteria.Select(criterion => ShortText(grid.Scoreboard.First(score =>
                        score.Criterion == criterion
                        && score.Strategy == strategy)))]),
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
}

// Replaced by ResultText.Of.
/// <summary>Summarizes a grid's strategies before its tables, differences first.</summary>
/// <remarks>Descriptive only, without significance tests; confidence intervals are in the tables.</remarks>
public static class GridAnswer
{
    /// <summary>One sentence each for the scoreboard, incorrect results and recovery time.</summary>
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
        IEnumerable<string> groups = known.GroupBy(one => text(one.Name))
            .Select(same => $"{string.Join(" and ", same.Select(one => one.Name))} {same.Key}");
        string[] said = [.. groups];
        return said.Length == 1 && known.Length > 1
            ? ($"{what}: {text(known[0].Name)} with every strategy", true)
            : ($"{what}{(known.Length > 1 ? ", best first" : "")}: {string.Join("; ", said)}", false);
    }

    private static int Met(GridStudy grid, string strategy) =>
        grid.Scoreboard.Count(score => IsOf(score.Strategy, strategy) && score.Verdict is "met");

    /// <summary>
    /// Counts the grid rows in which a node diverged under a strategy. Counting process starts would be unfair, because
    /// their number per row differs between strategies.
    /// </summary>
    private static int Wrong(GridStudy grid, string strategy) =>
        Cells(grid, strategy).Count(cell => cell.Manifest?.Value > 0);

    /// <summary>
    /// Counts the grid rows in which a strategy had a counted process start; other rows are uninformative.
    /// </summary>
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

    private static bool IsOf(string one, string strategy) => one == strategy;
}

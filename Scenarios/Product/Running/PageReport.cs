using System.Security.Cryptography;
using System.Text;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>The page of a scenario file: the scenarios of this call, and the others as the page has them already.
/// </summary>
/// <param name="plan">All runs of the file.</param>
/// <param name="repeat">What commands that repeat a run have in common.</param>
public sealed class PageReport(IReadOnlyList<PlannedRun> plan, PageCommand repeat)
{
    private readonly Dictionary<string, PageBlock> made = new(StringComparer.Ordinal);

    private readonly List<(JudgedStudy, IReadOnlyList<Measurement>)> judged = [];

    private readonly HashSet<string> searches = new(StringComparer.Ordinal);

    /// <summary>What this call judged, with the runs.</summary>
    public IReadOnlyList<(JudgedStudy Judged, IReadOnlyList<Measurement> Runs)> Judged => judged;

    /// <summary>What a check says of the file; null if this is none.</summary>
    public PageNews? News { get; set; }

    /// <inheritdoc cref="PageScenario.Subject"/>
    internal string? Subject { get; init; }

    /// <summary>Whether this call has nothing to show.</summary>
    public bool IsEmpty => made.Count == 0;

    /// <summary>Adds a scenario of any kind.</summary>
    public void Add(OnRecord on)
    {
        if (on.Scenario.Map is { } map) Add(on, MapReport.Of(on, map));
        else if (on.Scenario.Grid is { } grid) Add(on, GridReport.Of(on, grid));
        else Add(on, on.Judged);
    }

    /// <summary>Adds an earlier search. The part of the page that the search wrote stays, if it is still there.
    /// </summary>
    internal void Add(SavedSearch search, RecordStore store)
    {
        Add(search.In(store));
        searches.Add(search.PageKey);
    }

    /// <summary>Adds a comparison, or a lone set.</summary>
    public void Add(OnRecord on, JudgedStudy study) => Add(on, study, Evaluation.Of(on, study));

    /// <summary>The same with its result.</summary>
    /// <param name="on">Its runs.</param>
    /// <param name="study">Its sets.</param>
    /// <param name="result">What all formats say.</param>
    /// <param name="first">A chart that comes before the usual ones; null for none.</param>
    /// <param name="costs">The chart of its conditions; null for the usual one.</param>
    internal void Add(OnRecord on, JudgedStudy study, ScenarioResult result, Panel? first = null, Costs? costs = null)
    {
        judged.Add((study, on.Measured));
        PageScenario page = PageScenario.Of(on.Scenario.Question, study, on.Measured,
            costs ?? Costs.Of(on.Costs, study.Shortlist), on.ExpectedMetrics, repeat);
        page = page with { Subject = Subject };
        Add(on, (first is null ? page : page with { Pictures = [first, .. page.Pictures] }).With(result, study));
    }

    /// <summary>Adds a scenario without any finished run.</summary>
    internal void Add(OnRecord on, ScenarioResult result) => Add(on, Alone(on).With(result));

    /// <summary>Adds a comparison in all worlds.</summary>
    /// <param name="on">Its runs.</param>
    /// <param name="study">Its sets in the world as assumed.</param>
    /// <param name="robustness">Its sets in all worlds.</param>
    /// <param name="answer">What that says.</param>
    public void Add(OnRecord on, JudgedStudy study, RobustnessStudy robustness, IReadOnlyList<string> answer)
    {
        judged.Add((study, on.Measured));
        Add(on, PageScenario.Of(on.Scenario.Question, study, on.Measured,
            Costs.Of(on.CostsOf([robustness.Metric]), study.Shortlist, robustness), on.ExpectedMetrics, repeat) with
        {
            Answer = answer,
        });
    }

    /// <summary>Adds what a search found.</summary>
    /// <param name="on">Its runs.</param>
    /// <param name="study">Its sets.</param>
    /// <param name="answer">Which one to take.</param>
    /// <param name="trades">What is traded for what; null for nothing.</param>
    public void Add(OnRecord on, JudgedStudy study, Answer answer, Trades? trades)
    {
        judged.Add((study, on.Measured));
        PageScenario page = PageScenario.Of(on.Scenario.Question, study, on.Measured,
            Costs.Of(on.Costs, study.Shortlist), on.ExpectedMetrics, repeat);
        Add(on, page with
        {
            Answer = answer.Sentences,
            Against = answer.Against,
            Pictures = [.. trades is null ? (Panel[])[] : [trades], .. page.Pictures],
        });
    }

    /// <summary>Adds a map.</summary>
    public void Add(OnRecord on, MapStudy map) =>
        Add(on, Alone(on, Map.Of(map, [.. on.Scenario.Sets.Select(set => set.Name)]),
            Software.Of(on.Measured, ["cell"], set => [set])).With(Evaluation.Of(on, map)));

    /// <summary>Adds a grid.</summary>
    public void Add(OnRecord on, GridStudy grid) =>
        Add(on, Alone(on, Software.Of(on.Measured, ["strategy", "case", "sensitivity"], ScenarioGrid.PartsOf),
            on.IsStudy || on.Scenario.Compression is not null
                ? null
                : new Tables([.. GridTables.Of(grid).Select(on.WithLength)]))
            .With(Evaluation.Of(on, grid)));

    /// <summary>All scenarios of the file that have something to show.</summary>
    /// <param name="before">What the page has. A scenario that was changed since then is left out.</param>
    public IEnumerable<PageBlock> Beside(IEnumerable<PageBlock> before)
    {
        ILookup<string, PageBlock> old = before.ToLookup(block => block.Scenario, StringComparer.Ordinal);
        return plan.Select(run => run.Scenario).Distinct().Select(scenario =>
            old[scenario.Name].FirstOrDefault(block => searches.Contains(block.Key))
                ?? made.GetValueOrDefault(scenario.Name)
                ?? old[scenario.Name].FirstOrDefault(block =>
                    string.Equals(block.Key, KeyOf(scenario), StringComparison.Ordinal)))
            .OfType<PageBlock>();
    }

    private PageScenario Alone(OnRecord on, params IReadOnlyList<Panel?> pictures) =>
        new(on.Scenario.Name, on.Scenario.Question, [], null, [], repeat, [.. pictures.OfType<Panel>()], null);

    private void Add(OnRecord on, PageScenario scenario) =>
        made[on.Scenario.Name] = PageBlock.Of(scenario, KeyOf(on.Scenario));

    /// <summary>The hash of what a scenario asks and of all that decides its runs.</summary>
    private string KeyOf(Scenario scenario)
    {
        string[] lines =
        [
            scenario.Question, .. scenario.Criteria.Decides, $"{scenario.DivergenceWindow?.From.Nanoseconds}",
            $"{scenario.DivergenceWindow?.Until.Nanoseconds}",
            .. scenario.Expectations.Select(one => $"{one.Metric} {one.Set} {one.Min} {one.Max}"),
            .. scenario.Limits.Select(limit => limit.AsSetLimit.Text),
            .. scenario.Criteria.Margins.Select(margin => $"{margin.Key} {margin.Value}"),
            .. plan.Where(run => run.Scenario == scenario).Select(run => $"{run.Set.Name} {run.Id}"),
        ];
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
    }
}

/// <summary>From runs on record to a grid.</summary>
public static class GridReport
{
    /// <summary>The grid of a scenario's runs; those that tell nothing of their cell are left out.</summary>
    public static GridStudy Of(OnRecord on, ScenarioGrid grid)
    {
        WrittenGrid text = grid.Text;
        var bySet = on.Runs.Where(run => !CutShort.TellsNothing(run.Run, run.Record))
            .ToLookup(run => run.Run.Set.Name, run => run.Record.Measurement, StringComparer.Ordinal);
        GridCase[] cases = [.. text.Cases.Select(one => new GridCase(
            one.Name.Text, one.Class, one.Of is { } of ? NodeSelection.NamesOf(of, on.Scenario) : null))];
        List<GridCell> cells = [];
        double lowest = text.Sensitivities[^1];
        foreach (GridLayer strategy in text.Strategies)
        {
            for (int i = 0; i < cases.Length; i++)
            {
                foreach (double sensitivity in text.Sensitivities)
                {
                    Measurement[] runs = RunsOf(strategy, text.Cases[i], sensitivity);
                    Measurement[]? baseline = i == 0 ? null : RunsOf(strategy, text.Cases[0], sensitivity);
                    cells.Add(GridCell.Of(strategy.Name.Text, cases[i], sensitivity, text.Role, runs, baseline,
                        lowest is > 0 and < 1 ? GridCell.InAnHour(cases[i], text.Role,
                            RunsOf(strategy, text.Cases[i], lowest), lowest, sensitivity) : null) with
                    {
                        Exposures = RunsOf(strategy, text.Cases[i], lowest),
                    });
                }
            }
        }

        return new GridStudy(on.Scenario.Name, [.. text.Strategies.Select(strategy => strategy.Name.Text)], cases,
            text.Sensitivities, text.Role, on.Scenario.Seeds.Count, cells, [.. Scores()]);

        Measurement[] RunsOf(GridLayer strategy, GridLayer one, double sensitivity) =>
            [.. bySet[ScenarioGrid.CellOf(strategy, one, sensitivity)]];

        IEnumerable<GridScore> Scores()
        {
            foreach (WrittenCriterion criterion in text.Scoreboard)
            {
                GridCondition[] conditions =
                    [.. criterion.All.Select(condition => new GridCondition(condition.Case.Text, condition.Outcome))];
                foreach (GridLayer strategy in text.Strategies)
                {
                    yield return GridScore.Of(criterion.Name.Text, conditions, strategy.Name.Text, on.Scenario.Seeds,
                        (one, seed) => RunsOf(strategy, LayerOf(one), text.Sensitivities[0])
                            .FirstOrDefault(run => run.Key.Seed == seed));
                }
            }
        }

        GridLayer LayerOf(string one) =>
            text.Cases.First(layer => string.Equals(layer.Name.Text, one, StringComparison.Ordinal));
    }
}

/// <summary>From runs on record to a map.</summary>
public static class MapReport
{
    /// <summary>The map of a scenario's runs.</summary>
    public static MapStudy Of(OnRecord on, ScenarioMap map)
    {
        var byCell = on.Runs.ToLookup(run => run.Run.Set.Name, System.StringComparer.Ordinal);
        List<MapCell> cells = [];
        foreach (WrittenLevel y in map.Text.Y.Levels)
        {
            foreach (WrittenLevel x in map.Text.X.Levels)
            {
                (PlannedRun Run, RunRecord Record)[] all = [.. byCell[ScenarioMap.CellOf(x, y)]];
                Measurement[] runs = [.. all.Where(run => !CutShort.TellsNothing(run.Run, run.Record)
                        && MetricCatalogue.Lacking(map.Text.Outcome.Metric, run.Run.Spec) is null)
                    .Select(run => run.Record.Measurement)];
                cells.Add(MapCell.Of(x.Label, y.Label, map.Text.Outcome, runs, all.Length - runs.Length));
            }
        }

        return new MapStudy(on.Scenario.Name, map.Text.X.Title, map.Text.Y.Title,
            [.. map.Text.X.Levels.Select(level => level.Label)], [.. map.Text.Y.Levels.Select(level => level.Label)],
            map.Text.Outcome, cells);
    }
}

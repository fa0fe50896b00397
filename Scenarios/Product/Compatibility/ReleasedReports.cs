using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Report.Plots;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

// Released API, replaced by Batch.Simulate, Evaluation.Evaluate, Batch.Export and Batch.Finish.
public sealed partial class Batch
{
    public string File => options.File;

    /// <summary>Simulates the runs and calls <paramref name="report"/> for each scenario; the callback returns a line
    /// per missed expectation.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Make(IReadOnlyList<PlannedRun> chosen, Func<OnRecord, ResultsFolder, IReadOnlyList<string>> report,
        CancellationToken cancel)
    {
        List<string> missed = [];
        foreach (OnRecord on in Simulate(chosen, cancel))
            Attempt(() => missed.AddRange(report(Folder.Reported = on, Folder)));
        return Finish(missed);
    }

    public Func<SummaryTable, SummaryTable> Head(OnRecord on)
    {
        string head = StatementWriter.Markdown(Terminal.Head(Evaluation.CommonOutcome(on, StudyKind.Single).Result));
        return table => table with { Title = (head + table.Title).TrimEnd() };
    }

    public void Show(SummaryTable table, SummaryTable? list = null) => Terminal.Show(table, list);

    public void ShowAnswer(OnRecord on, JudgedStudy judged, ResultsFolder folder)
    {
        StatementWriter.WriteTerminal(output,
            ResultText.Of(SetEvaluation.Of(judged, on.ExpectedMetrics)) with { Title = "", Size = "" }, columns);
        if (on.Costs is { Count: > 0 } costs) folder.Write(File, costs, judged.Shortlist);
    }

    public bool ReportCosts(OnRecord on, Shortlist? shortlist, ResultsFolder folder)
    {
        IReadOnlyList<CostStudy> costs = on.Costs;
        foreach (CostStudy cost in costs) Show(CostTable.Of(cost, shortlist, isShort: true));
        if (costs.Count > 0) folder.Write(File, costs, shortlist);
        return costs.Count > 0;
    }

    public void ReportMap(OnRecord on, ScenarioMap map, ResultsFolder folder) =>
        ExportTo(Evaluation.Evaluate(on, MapReport.Of(on, map)), folder);

    public void ReportGrid(OnRecord on, ScenarioGrid grid, ResultsFolder folder) =>
        ExportTo(Evaluation.Evaluate(on, GridReport.Of(on, grid)), folder);

    public void WriteReplay(PlannedRun run) => output.Write($"Timeline of one run: {TimelineLine(run)}\n");

    public static string Quoted(string word) => Quote.Shell(word);

    private void ExportTo(ScenarioOutcome outcome, ResultsFolder folder) =>
        Array.ForEach<IExporter>([Terminal, new FolderExporter(folder, options, output), Page],
            exporter => exporter.Export(outcome));
}

// Released API, replaced by the exporters in ReportFiles. Each method returns the scenario's folder.
public sealed partial class ResultsFolder
{
    /// <summary>The runs currently passed to the callback of <see cref="Batch.Make"/>.</summary>
    internal OnRecord? Reported { get; set; }

    public string Write(
        string scenarioFile, JudgedStudy judged, SummaryTable summary, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, Outcome(judged.Study.Scenario, ReportKind.Summary, runs, summary) with { Judged = judged });

    public string Write(string scenarioFile, JudgedStudy judged, SummaryTable table, Func<Picture> differences,
        IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, Outcome(judged.Study.Scenario, ReportKind.Compare, runs, table) with { Judged = judged },
            [.. ReportFiles.All.Skip(1), (_, reports) => reports.Figure("compare", differences)]);

    public string Write(string scenarioFile, IReadOnlyList<CostStudy> costs, Shortlist? shortlist) =>
        Write(scenarioFile, costs[0].Scenario, reports => ReportFiles.WriteConditions(costs, shortlist, reports));

    public string Write(string scenarioFile, SensitivityStudy study, SummaryTable table) =>
        Write(scenarioFile, Outcome(study.Scenario, ReportKind.Sensitivity, [], table) with { Sensitivity = study });

    public string Write(string scenarioFile, RobustnessStudy study, SummaryTable sets) => Write(scenarioFile, Outcome(
        study.Scenario, ReportKind.Robustness, [], sets, RobustnessTable.OfWorlds(study)) with
    { Robustness = study });

    public string Write(string scenarioFile, MapStudy map, SummaryTable table, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, Outcome(map.Scenario, ReportKind.Map, runs, table) with { Map = map });

    public string Write(
        string scenarioFile, GridStudy grid, IReadOnlyList<SummaryTable> tables, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, Outcome(grid.Scenario, ReportKind.Grid, runs, tables) with { Grid = grid });

    /// <summary>Writes all report files except result.json.</summary>
    private string Write(string scenarioFile, ScenarioOutcome outcome) =>
        Write(scenarioFile, outcome, [.. ReportFiles.All.Skip(1)]);

    private ScenarioOutcome Outcome(
        string scenario, ReportKind report, IReadOnlyList<Measurement> runs, params IReadOnlyList<SummaryTable> tables)
    {
        OnRecord? on = Reported?.Scenario.Name == scenario ? Reported : null;
        ScenarioResult named = new()
        { Scenario = scenario, Question = "", Kind = 0, Nodes = 0, Seeds = 0, Runs = 0, PlannedRuns = 0, Sets = [] };
        return new ScenarioOutcome(named, report, runs)
        {
            On = on,
            Tables = tables,
            Rates = (on is null ? null : Evaluation.CommonOutcome(on, StudyKind.Divergence).Rates.Result, runs),
        };
    }
}

// Released API, replaced by ScenarioResult.Expectations.
public static partial class Expected
{
    /// <summary>How many of a scenario's expectations all of its runs meet; null if it has none.</summary>
    public static string? Tally(Scenario scenario, IReadOnlyList<Measurement> runs)
    {
        int all = scenario.Expectations.Count;
        if (all == 0) return null;
        int met = scenario.Expectations.Count(one => Missed(scenario with { Expectations = [one] }, runs).Count == 0);
        return FormattableString.Invariant($"{met} of {all} expectations hold in all runs");
    }
}

// Released API, replaced by ScenarioResult.Problems.
public static partial class CutShort
{
    /// <summary>
    /// Warnings about runs that ended too early: a line for each fault scheduled after the end of the runs, and a line
    /// if runs stopped because their planned epochs ran out.
    /// </summary>
    public static IEnumerable<string> Lines(OnRecord on) =>
        ProblemSearch.OfEarlyEnds(on).Select(problem => ProblemText.Line(problem, on.Scenario.Sets.Count > 1));
}

// Released API, replaced by the findings of a ScenarioResult.
public static partial class BrokenChains
{
    public static IEnumerable<string> Lines(
        Scenario scenario, IReadOnlyList<Measurement> runs, IReadOnlyList<(string Set, string What)> broken) =>
        FindProblems(scenario, runs, broken).Select(problem => ProblemText.Line(problem, scenario.Sets.Count > 1));
}

// Released API, replaced by the overload of Add that takes a ScenarioOutcome.
public sealed partial class PageReport
{
    public void Add(OnRecord on) => Add(Evaluation.Evaluate(on));

    public void Add(OnRecord on, JudgedStudy study) => Add(Evaluation.EvaluateSets(on, study));

    public void Add(OnRecord on, MapStudy map) => Add(Evaluation.Evaluate(on, map));

    public void Add(OnRecord on, GridStudy grid) => Add(Evaluation.Evaluate(on, grid));

    public void Add(OnRecord on, JudgedStudy study, RobustnessStudy robustness, IReadOnlyList<string> answer) => Add(on,
        Answered(on, study, Costs.Of(on.CostsOf([robustness.Metric]), study.Shortlist, robustness))
            with
        { Answer = answer });

    public void Add(OnRecord on, JudgedStudy study, Answer answer, Trades? trades)
    {
        PageScenario page = Answered(on, study, Costs.Of(on.Costs, study.Shortlist));
        Panel[] pictures = trades is null ? [.. page.Pictures] : [trades, .. page.Pictures];
        Add(on, page with { Answer = answer.Sentences, Against = answer.Against, Pictures = pictures });
    }

    private PageScenario Answered(OnRecord on, JudgedStudy study, Costs? costs)
    {
        judged.Add((study, on.Measured));
        return PageScenario.Of(on.Scenario.Question, study, on.Measured, costs, on.ExpectedMetrics, repeat);
    }
}

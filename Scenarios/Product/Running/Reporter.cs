using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Running;

/// <summary>Hands the results of a batch to the terminal, the results folder and the caller.</summary>
/// <param name="batch">The batch.</param>
/// <param name="options">What was asked of it.</param>
/// <param name="output">Standard output.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
internal sealed class Reporter(Batch batch, RunOptions options, TextWriter output, int? columns)
{
    private readonly List<ScenarioResult> results = [];

    /// <summary>The results so far. The exit code comes from them.</summary>
    public IReadOnlyList<ScenarioResult> Results => results;

    /// <summary>Prints a result, writes it to result.json, and counts it towards the exit code.</summary>
    /// <param name="result">The result.</param>
    /// <param name="folder">The results folder.</param>
    /// <param name="hasTables">Whether the terminal gets its tables, or the command prints others.</param>
    /// <returns>Puts its statement before a table that goes to a Markdown file.</returns>
    public Func<SummaryTable, SummaryTable> Publish(ScenarioResult result, ResultsFolder folder, bool hasTables = true)
    {
        Statement statement = ResultText.Of(result);
        Print(result, hasTables ? statement : statement with { Tables = [] });
        folder.Write(options.File, result);
        options.OnResult?.Invoke(result with { Answer = statement.Answer });
        return Headed(ResultText.Of(result, isShort: false));
    }

    /// <summary>Publishes a scenario in which no run has a result, so that no report of earlier runs stays.</summary>
    public void PublishFailure(OnRecord on, ResultsFolder folder)
    {
        ScenarioResult result = Evaluation.Of(on);
        Publish(result, folder);
        folder.WriteStatement(options.File, result,
            on.Scenario.Map is not null ? "map.md" : on.Scenario.Grid is not null ? "grid.md" : "summary.md");
        batch.Page.Add(on, result);
    }

    /// <summary>Prints the question and the problems, for a command that words its own answer.</summary>
    public Func<SummaryTable, SummaryTable> Head(OnRecord on)
    {
        ScenarioResult frame = Evaluation.Frame(on, StudyKind.Single);
        frame = frame with { Problems = [.. frame.Problems.Where(one => one.Kind != ProblemKind.ExpectationMissed)] };
        Statement statement = ResultText.Of(frame with { Expectations = [] });
        Print(frame, statement);
        return Headed(statement);
    }

    public void Map(OnRecord on, ScenarioMap map, ResultsFolder folder)
    {
        var study = MapReport.Of(on, map);
        SummaryTable table = Publish(Evaluation.Of(on, study), folder)(on.WithLength(MapTable.Of(study)));
        string derived = folder.Write(options.File, study, table, on.Measured);
        batch.Page.Add(on, study);
        WriteFiles(on, derived, "map.md");
    }

    public void Grid(OnRecord on, ScenarioGrid grid, ResultsFolder folder)
    {
        var study = GridReport.Of(on, grid);
        if (on.Scenario.Strata is not null)
        {
            ScenarioResult risks = Evaluation.Of(on, study);
            Publish(risks, folder);
            batch.Page.Add(on, study);
            output.Write($"Results: {folder.Write(options.File, risks, on.Measured)} (divergence.md, result.json, CSV "
                + "files)\n");
            RunKey? example = risks.RareCause!.ExampleRun();
            batch.WriteReplay(batch.Plan.FirstOrDefault(run => run.Key == example, on.Runs[0].Run));
            return;
        }

        Func<SummaryTable, SummaryTable> headed = Publish(Evaluation.Of(on, study), folder);
        SummaryTable[] tables = [.. GridTables.Of(study).Select(on.WithLength)];
        string derived = folder.Write(options.File, study, [headed(tables[0]), .. tables.Skip(1)], on.Measured);
        batch.Page.Add(on, study);
        WriteFiles(on, derived, "grid.md");
    }

    /// <summary>Writes conditions.md and conditions.csv, if the scenario has conditions or limits.</summary>
    public void WriteCosts(OnRecord on, JudgedStudy judged, ResultsFolder folder)
    {
        if (on.Costs is { Count: > 0 } costs) folder.Write(options.File, costs, judged.Shortlist);
    }

    /// <summary>Says where the files are, and how to replay the first run that diverged, halted or got stuck.
    /// </summary>
    /// <param name="on">The runs.</param>
    /// <param name="derived">The scenario's folder.</param>
    /// <param name="report">The Markdown report of its kind.</param>
    public void WriteFiles(OnRecord on, string derived, string report)
    {
        bool hasFigures = options.HasFigures || on.Scenario.Format.HasFigures;
        output.Write($"Results: {derived} ({(on.Divergence is null ? report : "divergence.md")}, result.json, CSV files"
            + (hasFigures ? ", plots)\n" : "; --figures adds plots)\n"));
        RunKey? telling = on.Divergence?.Arms.SelectMany(arm => arm.Cases)
                .FirstOrDefault(one => one.Case.Divergence is not null)?.Run
            ?? on.Others.Prepend(on).SelectMany(there => there.Measured)
                .FirstOrDefault(run => (run.Halted?.Since ?? run.UnsealedSince ?? run.ForkedSince) is not null)?.Key
            ?? on.Divergence?.Arms.SelectMany(arm => arm.Cases).FirstOrDefault(one => one.Case.IsStuck)?.Run;
        batch.WriteReplay(batch.Plan.FirstOrDefault(run => run.Key == telling, on.Runs[0].Run));
    }

    private void Print(ScenarioResult result, Statement statement)
    {
        if (results.Count > 0) output.Write("\n");
        results.Add(result);
        StatementWriter.WriteTerminal(output, statement, columns);
    }

    private static Func<SummaryTable, SummaryTable> Headed(Statement statement) =>
        table => table with { Title = (StatementWriter.Markdown(statement) + table.Title).TrimEnd() };
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Output;

/// <summary>Prints each scenario's result to the terminal.</summary>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class TerminalExporter(TextWriter output, int? columns) : IExporter
{
    private readonly List<ScenarioResult> results = [];
    private readonly Dictionary<string, RunKey?> examples = [];

    /// <summary>Whether each result is printed as its answer, without the details.</summary>
    public bool IsShort { get; init; }

    /// <summary>What the printed commands share.</summary>
    public AnswerContext Context { get; init; } = new();

    /// <summary>The results so far, which determine the exit code.</summary>
    public IReadOnlyList<ScenarioResult> Results => results;

    public void Export(ScenarioOutcome outcome)
    {
        ComposedAnswer answer = ResultText.Of(outcome.Result, Context with { Story = outcome.Story });
        Print(outcome.Result, outcome.SelectedMetrics is null ? answer : answer with { Tables = [] });
        if (outcome.Example is { } example) examples[outcome.Result.Scenario] = example;
        ShowTables(outcome);
        output.Write(outcome.Remark);
    }

    /// <summary>Prints the tables of the metrics that a command chose; nothing if it chose none.</summary>
    private void ShowTables(ScenarioOutcome outcome)
    {
        if (outcome is not { SelectedMetrics: { } isShown, Comparison: { } judged, Source: { } runs }) return;
        foreach (CostStudy cost in outcome.Costs) Show(CostTable.Build(cost, judged.Shortlist, isShort: true));
        // A sweep that forms a curve compares the sets at each of its levels. With no such level, only the values
        // remain.
        if (outcome.Result.Curve is { Levels: [] })
        {
            var selected = judged.Study with { Metrics = [.. judged.Study.Metrics.Where(row => isShown(row.Metric))] };
            Show(runs.WithLength(SummaryTable.Of(selected)));
        }

        foreach (StudyComparison study in outcome.Result.Curve?.Levels.Select(level => level.Judged) ?? [judged])
        {
            Show(runs.WithLength(StackedTable.Build(study, isShown)),
                list: runs.WithLength(CompareTable.Build(study, isShown)));
        }

        output.Write("\n");
    }

    /// <summary>Prints the scenario's question and problems, for a command that prints its own conclusion.</summary>
    public ComposedAnswer Head(ScenarioResult result)
    {
        var problems = result.Problems.Where(problem => problem.Kind != ProblemKind.ExpectationMissed);
        result = result with { Problems = [.. problems] };
        ComposedAnswer answer = ResultText.Of(result with { Expectations = [], Bounds = [] }, Context);
        Print(result, answer);
        return answer;
    }

    /// <summary>Prints an answer that a command has composed itself.</summary>
    public void Print(ScenarioResult result, AnswerParts answer)
    {
        results.Add(result);
        new AnswerWriter(output, columns).Write(answer);
    }

    /// <summary>Prints a table, or a list if the terminal is too narrow.</summary>
    /// <param name="list">The table to print in list form; null for <paramref name="table"/>.</param>
    public void Show(SummaryTable table, SummaryTable? list = null)
    {
        if (table.Width > columns) (list ?? table).WriteList(output);
        else table.WriteText(output);
    }

    /// <summary>
    /// Prints the closing lines of <c>run</c>. If several scenarios were printed in full, lists them, most severe
    /// first. Then prints the report's path and, in full, a suggested command for the most severe scenario.
    /// </summary>
    /// <param name="report">The line that names the report; empty for none.</param>
    public void Summarize(string report, RunOptions options)
    {
        if (results.Count > 1 && !IsShort)
        {
            int width = results.Max(result => result.Scenario.Length);
            output.Write("\nSummary\n");
            foreach (ScenarioResult result in results.OrderBy(ResultText.Rank))
                output.Write($"{result.Scenario.PadRight(width)}  {ResultText.Summary(result)}\n");
            output.Write("\n");
        }

        output.Write(report);
        if (IsShort || results.MaxBy(result => result.Status) is not { } next) return;
        output.Write(CommandHint.Stories(
            options, ResultText.Of(next).Diagnostics, examples.GetValueOrDefault(next.Scenario)));
    }

    private void Print(ScenarioResult result, ComposedAnswer answer)
    {
        if (results.Count > 0) output.Write("\n");
        results.Add(result);
        if (IsShort) new AnswerWriter(output, columns).Write(answer.Parts);
        else ComposedAnswerWriter.WriteTerminal(output, answer, columns);
    }
}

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
    private readonly Dictionary<string, RunKey?> exampleRunByScenario = [];

    /// <summary>Whether each result is printed as its answer, without the details.</summary>
    public bool IsShort { get; init; }

    /// <summary>What the printed commands share.</summary>
    public AnswerContext Context { get; init; } = new();

    /// <summary>The results so far, which determine the exit code.</summary>
    public IReadOnlyList<ScenarioResult> Results => results;

    public void Export(ScenarioOutcome outcome)
    {
        ComposedAnswer answer = ResultText.Of(outcome.Result, Context with { Story = outcome.Story });
        Print(outcome.Result, answer with { OmitsTables = outcome.SelectedMetrics is not null });
        if (outcome.Example is { } example) exampleRunByScenario[outcome.Result.Scenario] = example;
        PrintSelectedMetrics(outcome);
        output.Write(outcome.Remark);
    }

    /// <summary>Prints the tables of the metrics that a command chose; nothing if it chose none.</summary>
    private void PrintSelectedMetrics(ScenarioOutcome outcome)
    {
        if (outcome is not { SelectedMetrics: { } isShown, Comparison: { } comparison, Source: { } runs }) return;
        foreach (CostStudy cost in outcome.Costs)
            PrintTable(CostTable.Build(cost, comparison.Shortlist, isShort: true));
        // A sweep that forms a curve compares the sets at each of its levels. With no such level, only the values
        // remain.
        if (outcome.Result.Curve is { Levels: [] })
        {
            var selected =
                comparison.Study with { Metrics = [.. comparison.Study.Metrics.Where(row => isShown(row.Metric))] };
            PrintTable(runs.WithRunLengthNote(SummaryTable.Of(selected)));
        }

        foreach (StudyComparison study in outcome.Result.Curve?.Levels.Select(level => level.Comparison)
            ?? [comparison])
        {
            PrintTable(runs.WithRunLengthNote(StackedTable.Build(study, isShown)),
                listForm: runs.WithRunLengthNote(CompareTable.Build(study, isShown)));
        }

        output.Write("\n");
    }

    /// <summary>Prints the scenario's question and problems, for a command that prints its own conclusion.</summary>
    public ComposedAnswer PrintQuestionAndProblems(ScenarioResult result)
    {
        var problems = result.Problems.Where(problem => problem.Kind != ProblemKind.ExpectationMissed);
        result = result with { Problems = [.. problems] };
        ComposedAnswer answer = ResultText.Of(result with { JudgedBounds = JudgedBounds.None }, Context);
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
    /// <param name="listForm">The table to print in list form; null for <paramref name="table"/>.</param>
    public void PrintTable(SummaryTable table, SummaryTable? listForm = null)
    {
        if (table.Width > columns) (listForm ?? table).WriteList(output);
        else table.WriteText(output);
    }

    /// <summary>
    /// Prints the closing lines of <c>run</c>. If several scenarios were printed in full, lists them, most severe
    /// first. Then prints the report's path and, in full, a suggested command for the most severe scenario.
    /// </summary>
    /// <param name="reportLine">The line that names the report; empty for none.</param>
    public void Summarize(string reportLine, RunOptions options)
    {
        if (results.Count > 1 && !IsShort)
        {
            int width = results.Max(result => result.Scenario.Length);
            output.Write("\nSummary\n");
            foreach (ScenarioResult result in results.OrderBy(ResultText.Rank))
                output.Write($"{result.Scenario.PadRight(width)}  {ResultText.SummaryLine(result)}\n");
            output.Write("\n");
        }

        output.Write(reportLine);
        if (IsShort || results.MaxBy(result => result.Status) is not { } mostSevere) return;
        output.Write(CommandHint.ExplainHints(
            options, ResultText.Of(mostSevere).Findings, exampleRunByScenario.GetValueOrDefault(mostSevere.Scenario)));
    }

    private void Print(ScenarioResult result, ComposedAnswer answer)
    {
        if (results.Count > 0) output.Write("\n");
        results.Add(result);
        if (IsShort) new AnswerWriter(output, columns).Write(answer.Parts);
        else ComposedAnswerWriter.WriteTerminal(output, answer, columns);
    }
}

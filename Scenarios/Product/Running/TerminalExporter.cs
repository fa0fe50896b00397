using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Running;

/// <summary>Prints the answers of a command.</summary>
/// <param name="output">Standard output.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
internal sealed class TerminalExporter(TextWriter output, int? columns) : IExporter
{
    private readonly List<ScenarioResult> results = [];

    /// <summary>The results so far. The exit code comes from them.</summary>
    public IReadOnlyList<ScenarioResult> Results => results;

    public void Export(ScenarioOutcome outcome)
    {
        Statement statement = ResultText.Of(outcome.Result);
        Print(outcome.Result, outcome.Shown is null ? statement : statement with { Tables = [] });
        if (outcome is { Shown: { } isShown, Judged: { } judged, On: { } on })
        {
            foreach (CostStudy cost in outcome.Costs) Show(CostTable.Of(cost, judged.Shortlist, isShort: true));
            Show(on.WithLength(StackedTable.Of(judged, isShown)), on.WithLength(CompareTable.Of(judged, isShown)));
            output.Write("\n");
        }

        output.Write(outcome.Remark);
    }

    /// <summary>Prints the question and the problems, for a command that words its own answer.</summary>
    public Statement Head(ScenarioResult frame)
    {
        frame = frame with { Problems = [.. frame.Problems.Where(one => one.Kind != ProblemKind.ExpectationMissed)] };
        Statement statement = ResultText.Of(frame with { Expectations = [] });
        Print(frame, statement);
        return statement;
    }

    /// <summary>Shows a table as the width allows.</summary>
    /// <param name="table">The table.</param>
    /// <param name="list">What a terminal that is too narrow for it gets as a list; null for the same.</param>
    public void Show(SummaryTable table, SummaryTable? list = null)
    {
        if (table.Width > columns) (list ?? table).WriteList(output);
        else table.WriteText(output);
    }

    /// <summary>Ends a run of several scenarios with one line for each, the gravest first.</summary>
    public void Summarize()
    {
        if (results.Count < 2) return;
        int width = results.Max(result => result.Scenario.Length);
        output.Write("\nSummary\n");
        foreach (ScenarioResult result in results.OrderBy(ResultText.Rank))
            output.Write($"{result.Scenario.PadRight(width)}  {ResultText.Summary(result)}\n");
    }

    private void Print(ScenarioResult result, Statement statement)
    {
        if (results.Count > 0) output.Write("\n");
        results.Add(result);
        StatementWriter.WriteTerminal(output, statement, columns);
    }
}

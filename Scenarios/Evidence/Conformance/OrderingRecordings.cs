using System.Threading;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>
/// Replays the recorded outcomes of a flow-go execution node for different orders of the events in a height-coordinated
/// upgrade.
/// </summary>
/// <remarks>The layout and the columns are described in tests/vectors/README.md.</remarks>
internal sealed class OrderingRecordings : IRunRecordings
{
    private const string ScenarioName = "orderings.yaml";
    private const string RowsName = "orderings.csv";

    public string Name => "orderings";

    public bool IsIn(string folder) =>
        File.Exists(Path.Combine(folder, ScenarioName)) || File.Exists(Path.Combine(folder, RowsName));

    public void Replay(string folder, Comparison comparison)
    {
        foreach (string name in (string[])[ScenarioName, RowsName])
        {
            if (!File.Exists(Path.Combine(folder, name))) throw new RecordingException($"{name} is missing");
        }

        List<RecordedRow> rows = RecordedRow.Read(Path.Combine(folder, RowsName));
        var file = ScenarioFile.Of(ScenarioName, File.ReadAllText(Path.Combine(folder, ScenarioName)));
        var runs = ScenarioRuns.Simulate(file, file.Scenarios[0], new MemoryRuns(), CancellationToken.None);
        LimitationsResult result = Evaluator.Evaluate(runs).Result.Limitations
            ?? throw new RecordingException($"{ScenarioName} has no study with 'orderings'");
        foreach (RecordedRow row in rows)
        {
            comparison.Case($"{row.Text("setting")}/{row.Text("ordering")}",
                () => comparison.ExpectEqual("outcome", row.Text("outcome"), OutcomeOf(row, result)));
        }
    }

    private static string OutcomeOf(RecordedRow row, LimitationsResult result)
    {
        OrderingResult found = result.Mechanisms
            .Where(mechanism => mechanism.Name == row.Text("set")).SelectMany(mechanism => mechanism.Orderings)
            .FirstOrDefault(orderingResult => orderingResult.Ordering.Role == Role.Execution
                && orderingResult.Ordering.Name == row.Text("ordering"))
            ?? throw new RecordingException($"{ScenarioName} has no such ordering in set '{row.Text("set")}'");
        return JsonNamingPolicy.KebabCaseLower.ConvertName(found.Outcome.ToString());
    }
}

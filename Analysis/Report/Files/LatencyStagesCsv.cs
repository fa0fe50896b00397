using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Writes how the transactions' time to seal splits into the stages of the pipeline, with a row for each run
/// and stage.</summary>
internal static class LatencyStagesCsv
{
    public const string Name = StageBudget.TableName, File = Name + ".csv";

    public static readonly IReadOnlyList<Column<Row>> Columns =
    [
        new("set", "The parameter set; in a map or a grid the cell.", row => row.Run.Set),
        new("seed", "The seed.", row => row.Run.Seed),
        new("stage", "The stage.", row => row.Stage.Name),
        new("mean", "Its mean over the sealed transactions, in simulated seconds; empty without any.",
            row => row.Budget.Seconds(row.Stage.Stage)),
        new("condition", "The condition or model variant; `calm` is the base case.", row => row.Condition),
        new("kind", "`waiting`, `consensus` or `work`.", row => row.Stage.KindName),
        new("transactions", "The transactions that the run's latency metrics count.", row => row.Budget.Transactions),
        new("sealed", "Those of them that the mean covers.", row => row.Budget.Sealed),
    ];

    public static IEnumerable<Row> Rows(ScenarioResult result) =>
        from entry in result.Samples.SelectMany(sample => sample.Runs, (sample, run) => (sample.Scope, Run: run))
            .Where(pair => pair.Run.Budget is not null).DistinctBy(pair => pair.Run.Key)
        from stage in StageText.All
        select new Row(entry.Run.Key, entry.Scope.Condition ?? VariantComparison.BaseCase, entry.Run.Budget!, stage);

    public static void Write(TextWriter text, ScenarioResult result) => CsvFormat.Write(text, Columns, Rows(result));

    internal sealed record Row(RunKey Run, string Condition, LatencyBudget Budget, StageText Stage);
}

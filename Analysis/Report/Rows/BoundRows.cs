using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A row for each expectation and limit, with the value that was judged and its verdict.</summary>
internal static class BoundRows
{
    public static IEnumerable<Row> List(ScenarioResult result, ColumnSource[] columns) =>
        result.Bounds.GroupBy(bound => (bound.Key, bound.Entry)).Select(checks => RowOf([.. checks], result, columns))
            .OrderBy(row => row.Kind);

    private static Row RowOf(BoundResult[] checks, ScenarioResult result, ColumnSource[] columns)
    {
        BoundResult worst = BoundLines.Worst(checks);
        ILookup<(string?, string), BoundResult> byScope =
            checks.ToLookup(check => ((string?)check.Set, check.Condition));
        Cell[] cells = HarmRows.WorstCells(columns, scope =>
            byScope[(scope.Set, scope.Condition ?? result.Conditions[0])].Select(CellOf).FirstOrDefault(Cell.Empty));
        string label = MetricFormatter.Capitalized(BoundText.Name(worst)) + BoundText.DescribeScope(result);
        return new Row(Invariant($"{Strings.NameOf(worst.Key)}:{worst.Entry}"),
            worst is { AppliesToEachRun: true, Runs: > 1 } ? $"{label}, worst run" : label,
            worst.Verdict is BoundVerdict.Met ? RowKind.MetBound : RowKind.MissedBound, cells)
        { Range = new(worst.Min, worst.Max) };
    }

    private static Cell CellOf(BoundResult check)
    {
        string verdict = Strings.NameOf(check.Verdict);
        Cell cell = BoundText.JudgedValue(check) is { } value ? Cell.Of(value) : new("");
        if (cell.Value?.Censoring is Statistics.CensoringKind.InPart) cell = Cell.Halted;
        return cell with
        {
            Text = cell.Text is "" ? verdict : $"{cell.Text}, {verdict}",
            IsByDesign = check.IsMetByDesign,
            Severity = (int)check.Verdict,
            MissesBound = check.Verdict is BoundVerdict.Missed,
            Tone = check.Verdict is BoundVerdict.Missed ? Tone.Bad : Tone.Plain,
        };
    }
}

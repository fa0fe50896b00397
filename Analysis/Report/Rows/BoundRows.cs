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
        string suffix = BoundText.DescribeScope(result)
            + (worst is { AppliesToEachRun: true, Runs: > 1 } ? ", worst run" : "");
        return new Row(Invariant($"{Strings.NameOf(worst.Key)}:{worst.Entry}"),
            MetricFormatter.Capitalized(BoundText.Name(worst)) + suffix,
            worst.Verdict is BoundVerdict.Met ? RowKind.MetBound : RowKind.MissedBound, cells)
        { Range = new(worst.Min, worst.Max), Quantity = MetricFormatter.Capitalized(NameQuantity(worst)) + suffix };
    }

    private static string NameQuantity(BoundResult bound)
    {
        MetricFormatter metric = new(bound.Source.Limit.Metric, []);
        string name = (bound.IsRelative ? metric.DisplayName : metric.Label) + BoundText.NamePeriod(bound);
        if (bound.Than is not null) name = $"change in {name} vs {bound.Than}";

        // An expectation judges each run's signed value.
        return bound is { Key: not BoundKey.Expect, Source.Limit.IsOnAbsoluteValue: true } ? $"absolute {name}" : name;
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

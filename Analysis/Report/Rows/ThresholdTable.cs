using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Folds the table of a sweep inside conditions, so that each line has one column under each condition: what
/// it bears, where it fails, and where its bounds are first missed and its harms begin.</summary>
/// <param name="result">Without the labels of its arms, as the columns name their sets.</param>
/// <param name="byLevel">The table with a column for each level, which the details and the charts keep.</param>
internal sealed class ThresholdTable(ScenarioResult result, SweepCurve curve, Table byLevel)
{
    public Table Build()
    {
        Line[] lines = [.. ListLines().Where(IsShown)];
        Row[] harms = [.. byLevel.Rows.Where(row => row.Gravity is not null).OrderBy(row => row.Gravity)];
        Row[] rows =
        [
            new("bears", "Bears", RowKind.Asked, Array.ConvertAll(lines, BearsCell)),
            .. ListOpenLevels(lines),
            new("fails-at", "Fails at", RowKind.Asked, Array.ConvertAll(lines, FailsCell)),
            .. byLevel.Rows.Where(IsOfBound).Select(row => FoldBound(row, lines)),
            .. harms.Select(row => FoldHarm(row, lines)),
        ];
        return byLevel with { Columns = Array.ConvertAll(lines, line => line.Column), Rows = rows };
    }

    private static bool IsOfBound(Row row) => row.Kind is RowKind.MissedBound or RowKind.MetBound;

    private static bool IsOfLimit(Row row) =>
        row.Code.StartsWith($"{Strings.NameOf(BoundKey.Limits)}:", StringComparison.Ordinal);

    private IEnumerable<Line> ListLines() =>
        from point in byLevel.Columns.Index()
        let level = result.LevelsOf(point.Item.Set).FirstOrDefault(level => level.Factor == curve.Axis)
        let name = level is null ? point.Item.Set : LimitThreshold.LineOf(result, point.Item.Set, curve.Axis)
        group (point.Index, Level: level) by (point.Item.Condition, Name: name) into same
        let points = same.OrderBy(point => point.Level?.Harshness).ToArray()
        select new Line(NameColumn(same.Key.Name, byLevel.Columns[points[0].Index]), points,
            curve.JudgedLines.FirstOrDefault(line => (line.Condition, line.Line) == same.Key));

    private Column NameColumn(string line, Column mildest)
    {
        string condition = BugTable.Heading(result, mildest.Condition);
        return new(line is "" ? condition : line)
        {
            Group = line is "" ? "" : condition,
            Set = mildest.Set,
            Condition = mildest.Condition,
            Series = line,
            IsInFlowGo = mildest.IsInFlowGo,
        };
    }

    /// <summary>Nobody asked for the base case, unless it went wrong or has expectations.</summary>
    private bool IsShown(Line line) => line.Column.Condition is not VariantComparison.BaseCase
        || byLevel.Rows.Any(row => line.Points.Select(point => row.Cells[point.Index]).Any(cell => cell.MissesBound
            || (row.Gravity is not null && cell.Severity > 0)
            || (IsOfBound(row) && !IsOfLimit(row) && cell != Cell.Empty)));

    private static Cell BearsCell(Line line)
    {
        if (!line.IsSwept) return new("not swept");
        if (line.Threshold is not { } threshold) return Cell.Empty;
        if (threshold.Bears is not { Simulated: var level })
            return threshold.OpenAt is null ? new("none") { Tone = Tone.Bad } : Cell.Unknown;
        string mark = ThresholdText.IsFalling(level) ? "≤" : "≥";
        return new(threshold.IsBracketed ? level.Text : mark + level.Text);
    }

    /// <summary>A row if any level between the borne and the failing one cannot be judged.</summary>
    private static Row[] ListOpenLevels(Line[] lines)
    {
        Cell[] cells = Array.ConvertAll(lines, line =>
            line is { IsSwept: true, Threshold.OpenAt: { } level } ? new Cell(level.Simulated.Text) : Cell.Empty);
        return cells.All(cell => cell == Cell.Empty) ? [] : [new("open-at", "Unknown at", RowKind.Asked, cells)];
    }

    private Cell FailsCell(Line line)
    {
        if (line.Threshold is not { IsSwept: true } threshold) return Cell.Empty;
        if (threshold.FailsAt is not { } level) return Cell.Empty;
        return new(ThresholdText.NameFailure(level, namesLimit: byLevel.Rows.Count(IsOfLimit) > 1));
    }

    /// <summary>A bound at the mildest level with its worst verdict, or at the harshest if all meet it. The thresholds
    /// already say where a limit is missed, so its row gives way to harms unless a column without one misses it.
    /// </summary>
    private static Row FoldBound(Row row, Line[] lines)
    {
        Cell[] cells = Array.ConvertAll(lines, line =>
        {
            Cell[] own = [.. line.Label(row).Where(cell => cell != Cell.Empty).DefaultIfEmpty(Cell.Empty)];
            return own.Any(cell => cell.Severity > 0) ? own.MaxBy(cell => cell.Severity)! : own[^1];
        });
        bool isNeeded = !IsOfLimit(row) || lines.Zip(cells).Any(pair => !pair.First.IsSwept && pair.Second.MissesBound);
        return new(row.Code, row.Label, isNeeded ? row.Kind : RowKind.MetBound, cells);
    }

    /// <summary>A harm at the mildest level that has it, as a harsher level's would hide where it begins.</summary>
    private static Row FoldHarm(Row row, Line[] lines)
    {
        return new(row.Code, row.Label, RowKind.Harm, Array.ConvertAll(lines, CellOf))
        { Gravity = row.Gravity, RemarkLabel = "at worst" };

        Cell CellOf(Line line)
        {
            Cell[] cells = [.. line.Points.Select(point => row.Cells[point.Index])], labelled = [.. line.Label(row)];
            int first = Array.FindIndex(cells, cell => cell.Severity > 0);
            if (first < 0) return cells.Contains(Cell.Unknown) ? Cell.Unknown : new(cells[^1].Text);

            // The level leads, as the values of different levels must not be compared.
            Cell worst = labelled.MaxBy(cell => cell.Severity)!;
            string onset = line.IsSwept ? $"from {line.Points[first].Level!.ForDisplay.Text}: " : "";
            return labelled[first] with
            {
                Text = onset + cells[first].Text,
                Remark = worst == labelled[first] ? "" : worst.Text,
            };
        }
    }

    /// <summary>The sets that differ only in their level, under one condition.</summary>
    /// <param name="Points">Their places in the table by level, the mildest first. A set beside the sweep has no level.
    /// </param>
    /// <param name="Threshold">Null if no limit judges them.</param>
    private sealed record Line(Column Column, (int Index, FactorLevel? Level)[] Points, LimitThreshold? Threshold)
    {
        public bool IsSwept => Points[0].Level?.OnlyIn?.Contains(Column.Condition) is true;

        /// <summary>Its cells of a row with their levels, and without the intervals, which the details have.</summary>
        public IEnumerable<Cell> Label(Row row) =>
            from point in Points
            let cell = row.Cells[point.Index]
            let text = IsSwept ? $"{cell.Text} at {point.Level!.ForDisplay.Text}" : cell.Text
            select cell == Cell.Empty ? cell : new Cell(text)
            {
                Severity = cell.Severity,
                MissesBound = cell.MissesBound,
                Tone = cell.Tone,
                Run = cell.Run,
                Event = cell.Event,
            };
    }
}

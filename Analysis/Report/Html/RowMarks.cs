using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Puts one row of a table on an axis: its values, or their changes from the baseline.</summary>
internal sealed class RowMarks(Table table, Row row, bool isOfChanges = false)
{
    /// <summary>Times get a logarithmic axis if the longest is this many times the shortest.</summary>
    private const double MinRatioForLogAxis = 10;

    /// <summary>Gives the values of a column's single runs, in the unit of its cell's value.</summary>
    public Func<Row, int, IEnumerable<double>> ListRuns { get; init; } = (_, _) => [];

    /// <summary>What the values measure. A table has a unit in square brackets, and a chart in round ones.</summary>
    public string Label { get; } = (row.Quantity ?? row.Label).Replace('[', '(').Replace(']', ')');

    /// <summary>The label with the level of the intervals, such as <c>Halted runs (95% CI)</c>.</summary>
    public string Title => Label + IntervalSuffix;

    public string IntervalSuffix => Values.Where(value => (value.Low ?? value.High) is not null)
        .Max(value => value.Level) is { } level ? Invariant($" ({100 * level:0}% CI)") : "";

    /// <summary>Whether a chart of it would be empty: no value or interval on its axis differs from 0.</summary>
    public bool IsEmpty => Values.All(value => value.Value == 0 && value.High is null or 0);

    public bool HasOnlyZeros => Values.All(value => value.Value == 0);

    /// <summary>The values that stand on the axis.</summary>
    private FormattedValue[] Values => field ??= [.. Enumerable.Range(0, table.Columns.Count)
        .Where(column => !IsOffAxis(column)).Select(ValueOf).OfType<FormattedValue>()];

    /// <summary>Cells may have several units of time. The axis has that of the largest value.</summary>
    private string Unit => field ??= Values.MaxBy(value => Math.Abs(value.Value))?.Notation.Unit.Trim() ?? "";

    private double Scale => Unit switch
    {
        "%" or "pp" => 100,
        "min" => 1 / 60d,
        "h" => 1 / 3_600d,
        _ => 1,
    };

    private bool IsTime { get; } = row.Cells.Any(cell => cell.Value?.Notation.Unit is " s" or " min" or " h");

    private bool IsDifference => Values.Any(value => value.IsDifference);

    /// <summary>Whether the longest times would flatten the others on a linear axis.</summary>
    private bool IsLog => IsTime && !IsDifference && Extent is [> 0 and var min, .., var max]
        && max > MinRatioForLogAxis * min;

    /// <summary>All that the axis must reach, in ascending order.</summary>
    private double[] Extent => field ??= [.. table.Columns.SelectMany((_, column) => BuildMark(column, 0)?.Extent ?? [])
        .Concat(((double?[])[LowerBound * Scale, row.Range?.Max * Scale]).OfType<double>()).Order()];

    /// <summary>A bound that lies below 0, as that of an absolute error does, is left off an axis of positive values.
    /// </summary>
    private double? LowerBound =>
        row.Range?.Min < 0 && Values.All(value => (value.Low ?? value.Value) >= 0) ? null : row.Range?.Min;

    /// <summary>A panel with this row's axis, and with its bound or its equivalence margin shaded.</summary>
    public Facet BuildFacet(string title, IEnumerable<ChartRow> rows)
    {
        string quantity = (isOfChanges ? "change in " : "") + MetricFormatter.InLowerCase(Label);
        string axis = (Unit is "" ? quantity : $"{quantity} ({Unit})") + (IsLog ? ", log scale" : "");
        double? margin = row.Margin * Scale;
        Zone? band = row.Range is { } range ? new("within the bound", LowerBound * Scale, range.Max * Scale) : null;
        if (isOfChanges) band = margin > 0 ? new Zone("equivalence margin", -margin, margin) : null;
        return new Facet(title, axis, [.. rows])
        {
            IsDifference = IsDifference,
            IsLog = IsLog,
            Band = band,
            Spans = IsLog ? [] : ListSpans(),
        };
    }

    /// <summary>Keeps a negligible difference from filling the axis: a time gets an equivalence margin on either side,
    /// and anything else begins at 0.</summary>
    private double[] ListSpans()
    {
        if (!IsTime || IsDifference || Values is [] || row.Margin is not ({ } margin and > 0)) return [0];
        double middle = (Values.Min(value => value.Value) + Values.Max(value => value.Value)) / 2;
        return [Scale * (middle < 0 ? middle - margin : Math.Max(0, middle - margin)), Scale * (middle + margin)];
    }

    /// <summary>A column's value with its verdict, and with the gravest harm that the value does not count.</summary>
    public ChartRow BuildRow(int index)
    {
        (Column column, Cell cell) = (table.Columns[index], row.Cells[index]);
        Mark? mark = BuildMark(index, Series.Of(table, column).Colour);
        string text = !isOfChanges ? cell.Text : cell.Change?.Narrow.Text ?? (column.IsBaseline ? "baseline" : "-");
        ColumnHarm[] harms = [.. ColumnHarm.List(table, column)];
        return new ChartRow(TableCharts.NameOf(column), text, mark is null ? [] : [mark])
        {
            Badge = cell.Verdict?.Word() ?? "",
            Tone = cell.Verdict switch
            {
                CellVerdict.Better when harms is [] => Tone.Good,
                CellVerdict.Worse => Tone.Bad,
                _ => Tone.Plain,
            },
            Problem = harms.FirstOrDefault(harm => harm.Code != row.Code)?.Text ?? "",
        };
    }

    /// <summary>A column's mark; null if it has no value, and did not halt.</summary>
    public Mark? BuildMark(int index, int colour)
    {
        Column column = table.Columns[index];
        FormattedValue? value = ValueOf(index);
        bool isOffAxis = IsOffAxis(index);
        if (isOffAxis ? isOfChanges : value is null) return null;
        ColumnHarm[] harms = [.. ColumnHarm.List(table, column).Where(harm => harm.Code != row.Code)];
        Mark mark = new(colour, Value: 0, DescribeCell(index, harms))
        {
            IsHalted = column.HasHalt,
            IsOffAxis = isOffAxis,
            Harm = column.HasHalt ? "" : harms.FirstOrDefault()?.Name ?? "",
            // No command runs the control alone, or a column that pools several conditions.
            Set = column is { IsControl: false, Set: not "", Condition: not "" } ? column.Set : null,
            Condition = column.Condition is "" or VariantComparison.BaseCase ? null : column.Condition,
        };
        return isOffAxis ? mark : mark with
        {
            Value = Scale * value!.Value,
            Low = ScaleIfFinite(value.Low),
            High = ScaleIfFinite(value.High),
            IsCensored = value.Censoring is not CensoringKind.None,
            IsCutOff = column.HasHalt && IsTime,
            Runs = isOfChanges ? [] : [.. ListRuns(row, index).Select(run => Scale * run)],
        };
    }

    private double? ScaleIfFinite(double? end) => end is { } known && double.IsFinite(known) ? Scale * known : null;

    private string DescribeCell(int index, ColumnHarm[] harms)
    {
        (Column column, Cell cell) = (table.Columns[index], row.Cells[index]);
        string?[] parts =
        [
            $"{MetricFormatter.InLowerCase(Label)} {cell.Text}{Enclosed(cell.Value?.Interval())}",
            cell.Change is { } change ? $"change {change.Narrow.Text}{Enclosed(change.Interval())}" : null,
            cell.Verdict?.Word(),
            .. harms.Select(harm => harm.Text),
        ];
        return $"{TableCharts.NameInFull(column)}: {string.Join("; ", parts.OfType<string>())}.";

        static string Enclosed(RichText? interval) => interval is null ? "" : $" ({interval.Text})";
    }

    private FormattedValue? ValueOf(int column) => (isOfChanges ? row.Cells[column].Change : row.Cells[column].Value)
        is { IsUnknown: false, EndlessWaits: null } value && double.IsFinite(value.Value) ? value : null;

    /// <summary>After a halt, a censored time grows with the length of the run, and would flatten all others. Shares
    /// and counts have their own bounds.</summary>
    private bool IsOffAxis(int column)
    {
        if (!table.Columns[column].HasHalt || !IsTime) return false;
        Cell cell = row.Cells[column];
        return cell.Value is { } value ? value.Censoring is CensoringKind.AtLeast or CensoringKind.InPart
            : row.Kind is RowKind.Asked || cell.Text.StartsWith(Cell.Halted.Text, StringComparison.Ordinal);
    }
}

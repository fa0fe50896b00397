using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Text;

/// <summary>A table of typed cells. The terminal, Markdown, the page, its copies and its charts all show it.</summary>
/// <param name="Caption">What was run, such as <c>19 nodes, 16 runs each, observed for 4 min</c>.</param>
internal sealed record Table(string Caption, IReadOnlyList<Column> Columns, IReadOnlyList<Row> Rows)
{
    /// <summary>What changes and verdicts are measured from.</summary>
    public string Baseline { get; init; } = "";

    /// <summary>The factor whose bare levels head the columns or their groups; empty for none.</summary>
    public string Axis { get; init; } = "";

    public Arrangement Arrangement { get; init; }

    public TableNotes Notes { get; init; } = TableNotes.Everything;

    /// <summary>How many rows did not fit, without those that only the details ever have.</summary>
    public int CutRows { get; init; }

    public int CutColumns { get; init; }

    /// <summary>How many of the cut columns miss a bound.</summary>
    public int CutMisses { get; init; }
}

/// <summary>What runs across the page. The rest runs down.</summary>
internal enum Arrangement : byte
{
    ColumnsAcross,
    RowsAcross,

    /// <summary>As before, but intervals and remarks stand below their values, and not beside them.</summary>
    RowsAcrossStacked,

    /// <summary>Each row has a line per heading, as for the sets of a sweep.</summary>
    GroupsAcross,

    /// <summary>Each row has a line per group.</summary>
    HeadingsAcross,
}

/// <summary>What a table gives below its values. Each includes the ones before it.</summary>
internal enum TableNotes : byte
{
    /// <summary>A verdict follows its value.</summary>
    None,

    /// <summary>The intervals of the rows that were asked for.</summary>
    Intervals,
    Remarks,

    /// <summary>Every interval and change, and the rows' codes.</summary>
    Everything,
}

/// <summary>A set under a condition or at a level, the control, or a study's own variant.</summary>
internal sealed record Column(string Heading)
{
    /// <summary>The condition or level that it shares with its neighbours; empty for none.</summary>
    public string Group { get; init; } = "";

    /// <summary>The result's names for its runs; empty for a column that has none.</summary>
    public string Set { get; init; } = "";

    public string Condition { get; init; } = "";

    /// <summary>Its place on each axis of a sweep or map, the first factor first.</summary>
    public IReadOnlyList<ColumnLevel> Levels { get; init; } = [];

    /// <summary>What it shares with the other points of its curve, such as its set without the level.</summary>
    public string Series { get; init; } = "";

    public bool IsControl { get; init; }

    public bool IsBaseline { get; init; }

    /// <summary>Whether any of its runs halted.</summary>
    public bool HasHalt { get; init; }

    public bool IsInFlowGo { get; init; } = true;

    /// <summary>Its set's place in a ranking, from 0; null without one.</summary>
    public int? Place { get; init; }
}

/// <param name="Position">Null if the factor is no number.</param>
internal sealed record ColumnLevel(string Factor, string Label, double? Position)
{
    /// <summary>Its name on an axis, which the levels that were simulated alike share.</summary>
    public string Stop { get; init; } = Label;
}

/// <summary>Why a row is in the table. Rows are cut from the last kind upwards.</summary>
internal enum RowKind : byte
{
    /// <summary>A bound that some column misses, or may miss.</summary>
    MissedBound,
    Asked,
    Harm,
    MetBound,
    Differing,
    Detail,
}

/// <param name="Code">The metric, finding or stage that it shows, such as <c>finality-p50</c> or <c>halt</c>.</param>
internal sealed record Row(string Code, string Label, RowKind Kind, IReadOnlyList<Cell> Cells)
{
    /// <summary>The metric behind a row whose code names none; null otherwise.</summary>
    public string? Metric { get; init; }

    /// <summary>What its values measure, if the label names a bound on that instead; null otherwise.</summary>
    public string? Quantity { get; init; }

    /// <summary>Its period, if another row has its metric in the period that matters most. It is then cut before the
    /// harms.</summary>
    public Period? SidePeriod { get; init; }

    /// <summary>How grave its harm is, the gravest lowest; null if no column has any.</summary>
    public int? Gravity { get; init; }

    /// <summary>Whether the verdicts rest on the changes, so that a set's own interval says nothing of them.</summary>
    public bool ShowsChanges { get; init; }

    /// <summary>What the cells' remarks are.</summary>
    public string RemarkLabel { get; init; } = "";

    /// <summary>The values that meet a bound on its metric; null without one.</summary>
    public ValueRange? Range { get; init; }

    /// <summary>The equivalence margin of its changes; null without one.</summary>
    public double? Margin { get; init; }
}

internal sealed record ValueRange(double? Min, double? Max);

/// <param name="Text">The value alone, such as <c>12 of 16</c> or <c>≥5.2 min</c>.</param>
internal sealed record Cell(string Text)
{
    /// <summary>For what was not measured, or does not apply.</summary>
    public static readonly Cell Empty = new("-");

    /// <summary>For what the runs could not show.</summary>
    public static readonly Cell Unknown = new(CellVerdict.Unknown.Word());

    /// <summary>For a value that would cover only the time before a halt.</summary>
    public static readonly Cell Halted = new("halted");

    /// <summary>The number behind the text, with any interval; null if nothing was measured.</summary>
    public FormattedValue? Value { get; init; }

    /// <summary>The paired change from the baseline, with its interval.</summary>
    public FormattedValue? Change { get; init; }

    /// <summary>That change as a share of the baseline; null unless the whole row can be read so.</summary>
    public FormattedValue? RelativeChange { get; init; }

    public CellVerdict? Verdict { get; init; }

    /// <summary>Whether it is 0 because the scenario allows nothing else.</summary>
    public bool IsByDesign { get; init; }

    public bool MissesBound { get; init; }

    /// <summary>A second figure, such as the size of what the cell counts.</summary>
    public string Remark { get; init; } = "";

    /// <summary>Orders the cells of a row by their harm; 0 for none.</summary>
    public double Severity { get; init; }

    public Tone Tone { get; init; }

    /// <summary>A run that shows what the cell counts, and the event at which its replay opens.</summary>
    public RunKey? Run { get; init; }

    public string? Event { get; init; }

    public static Cell Of(FormattedValue value) =>
        value.EndlessWaits is null ? new(value.Narrow.Text) { Value = value } : new("never");
}

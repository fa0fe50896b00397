using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary>A table of typed cells. The terminal, Markdown, the page, its copies and its charts all show it.</summary>
/// <param name="Caption">What was run, such as <c>19 nodes, 16 runs each, observed for 4 min</c>.</param>
internal sealed record Table(string Caption, IReadOnlyList<Column> Columns, IReadOnlyList<Row> Rows);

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
}

/// <param name="Position">Null if the factor is no number.</param>
internal sealed record ColumnLevel(string Factor, string Label, double? Position);

/// <summary>Why a row is in the table. Rows are cut from the last kind upwards.</summary>
internal enum RowKind : byte
{
    MissedBound,
    Asked,
    Harm,
    Differing,
    Detail,
}

/// <param name="Code">The metric, finding or stage that it shows, such as <c>finality-p50</c> or <c>halt</c>.</param>
internal sealed record Row(string Code, string Label, RowKind Kind, IReadOnlyList<Cell> Cells);

/// <summary>The only verdicts that a table prints.</summary>
internal enum CellVerdict : byte
{
    Better,
    Worse,
    LikelyBetter,
    LikelyWorse,
    Equivalent,
    Inconclusive,
    Unknown,
}

/// <param name="Text">The value alone, such as <c>12 of 16</c> or <c>≥5.2 min</c>.</param>
internal sealed record Cell(string Text)
{
    /// <summary>The number behind the text, with any interval; null if nothing was measured.</summary>
    public FormattedValue? Value { get; init; }

    /// <summary>The paired change from the baseline, with its interval.</summary>
    public FormattedValue? Change { get; init; }

    public CellVerdict? Verdict { get; init; }

    public Tone Tone { get; init; }

    /// <summary>A run that shows what the cell counts, and the event at which its replay opens.</summary>
    public RunKey? Run { get; init; }

    public string? Event { get; init; }
}

using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary>A formatted value of a <see cref="KeyTable"/>.</summary>
internal sealed record KeyCell(RichText Content, Tone Tone = Tone.Plain)
{
    /// <summary>A narrow cell with a figure and its interval.</summary>
    public KeyCell(FormattedValue value)
        : this(value.Compact) => Value = value;

    /// <summary>The estimate that the text gives; null for a label or a count.</summary>
    public FormattedValue? Value { get; init; }

    /// <summary>The value as a sentence gives it, without its interval.</summary>
    public RichText Words { get => field ?? Value?.Words ?? Content; init; }

    /// <summary>The value as a block gives it: with the mark of a bound, but without its interval.</summary>
    public RichText Amount { get => field ?? Value?.Narrow ?? Content; init; }

    public string Text => Content.Text;

    /// <summary>Whether the value is 0 because the scenario's schedule allows nothing else. The text marks
    /// that.</summary>
    public bool IsZeroByConstruction { get; init; }

    public KeyCell FollowedBy(string words) => this with { Content = Content + words, Amount = Amount + words };

    /// <summary>One of the runs that the cell counts; null for none.</summary>
    public RunKey? Run { get; init; }

    /// <summary>What the cell counts in <see cref="Run"/>: a finding's code, or a stall such as
    /// <c>stall:Sealing</c>.</summary>
    public string? Event { get; init; }

    /// <summary>The estimate that it shows in a sweep's grid; null elsewhere.</summary>
    public EstimateKey? Key { get; init; }
}

/// <summary>A column of a <see cref="KeyTable"/>, with a cell for each row.</summary>
internal sealed record KeyColumn(string Heading, IReadOnlyList<KeyCell> Cells)
{
    /// <summary>The heading that it shares with its neighbours; empty for none.</summary>
    public string Group { get; init; } = "";

    /// <summary>Whether its cells are a further part of the rows' labels, and not values.</summary>
    public bool IsLabel { get; init; }

    /// <summary>Whether its cells are sentences, which may wrap.</summary>
    public bool IsText { get; init; }
}

/// <summary>A row of a <see cref="KeyTable"/>.</summary>
internal sealed record KeyRow(string Label)
{
    /// <summary>The heading that it shares with its neighbours, such as their condition; empty for none.</summary>
    public string Group { get; init; } = "";

    /// <summary>Whether it is a part of a row above, such as a problem's cause.</summary>
    public bool IsSubRow { get; init; }
}

/// <summary>The main table of a report's section (Results, or "What happened"), independent of any output
/// format.</summary>
/// <param name="Caption">What the cells are. It follows the section's name, and may be empty.</param>
/// <param name="Notes">The legend, and what the table leaves out.</param>
internal sealed record KeyTable(
    string Caption, IReadOnlyList<KeyRow> Rows, IReadOnlyList<KeyColumn> Columns, IReadOnlyList<string> Notes)
{
    /// <summary>The top left cell, above the rows' labels; empty for none.</summary>
    public string Corner { get; init; } = "";

    /// <summary>The rows that have a sentence instead of cells. They follow the others.</summary>
    public IReadOnlyList<string> Sentences { get; init; } = [];

    /// <summary>The blocks that Results prints instead of rows and columns; empty for a grid or a timeline.</summary>
    public IReadOnlyList<ResultBlock> Blocks { get; init; } = [];

    /// <summary>The descriptions of the sets, which are printed before Results as the section Sets.</summary>
    public IReadOnlyList<LabelledLine> Sets { get; init; } = [];

    /// <summary>Replaces the section's usual name; null to keep that.</summary>
    public string? Title { get; init; }

    /// <summary>The section's name with the caption. A table with rows takes a comma, because scripts read a line that
    /// begins with <c>Results: </c> as the results folder.</summary>
    public string Heading(string name)
    {
        if (Caption is "") return Title ?? name;
        char separator = Rows.Count + Blocks.Count == 0 ? ':' : ',';
        return $"{Title ?? name}{separator} {Caption}";
    }
}

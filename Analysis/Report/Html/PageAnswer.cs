using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The HTML report's Answer tab: the <see cref="AnswerParts"/> that the terminal prints, and what it takes to
/// adopt the sets that they recommend.</summary>
internal sealed record PageAnswer(IReadOnlyList<string> Errors, IReadOnlyList<string> Answer)
{
    /// <summary>In <c>watch</c>, what the edit did. It precedes the Answer.</summary>
    public IReadOnlyList<string> Edit { get; init; } = [];

    public IReadOnlyList<LabelledLine> Timeline { get; init; } = [];

    public TableLayout? Table { get; init; }

    public IReadOnlyList<string> Warnings { get; init; } = [];

    public string Absent { get; init; } = "";

    public IReadOnlyList<LabelledLine> Assumptions { get; init; } = [];

    public IReadOnlyList<LabelledLine> Next { get; init; } = [];

    public IReadOnlyList<WinnerFlags> Winners { get; init; } = [];

    /// <summary>The runs that the table's cells open.</summary>
    internal IEnumerable<RunKey> Runs =>
        (Table?.Lines ?? []).SelectMany(line => line.Cells).Select(cell => cell.Run).OfType<RunKey>();

    public static PageAnswer Of(AnswerParts parts, params IReadOnlyList<WinnerFlags> winners) =>
        new(parts.Errors, parts.Answer)
        {
            Timeline = parts.Timeline,
            Table = parts.Table is null ? null : TableLayout.Of(parts.Table),
            Warnings = parts.Warnings,
            Absent = parts.Absent,
            Assumptions = parts.Assumptions,
            Next = parts.Next,
            Winners = winners,
        };
}

/// <summary>The HTML report's Details tab: the <see cref="AnswerDetails"/>, with their table laid out.</summary>
internal sealed record PageDetails(IReadOnlyList<string> Sentences, IReadOnlyList<LabelledLine> Timeline,
    TableLayout? Table, IReadOnlyList<SummaryTable> Tables, IReadOnlyList<string> Findings, IReadOnlyList<string> Notes)
{
    public static PageDetails Of(AnswerDetails details) => new(details.Sentences, details.Timeline,
        details.Table is null ? null : TableLayout.Of(details.Table), details.Tables, details.Findings, details.Notes);
}

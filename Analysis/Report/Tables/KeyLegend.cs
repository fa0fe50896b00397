namespace FlowSim.Analysis.Report;

/// <summary>Explains the marks and terms that a table uses.</summary>
internal static class KeyLegend
{
    private static readonly (string Mark, string Meaning)[] Entries =
    [
        ("≥", "≥ Lower bound: the runs halted, ended or otherwise did not show all of it."),
        ("≤", "≤ Upper bound: the runs ended before the value settled."),
        ("†", DivergenceRows.ZeroNote),
        (CompressionText.Mark, $"{CompressionText.Mark} Time compression may bias this."),
        ("until halt", "until halt: the value covers only the time before the chain halted."),
        ("inconclusive", "inconclusive: the test that gives verdicts is stricter than the CI, and needs more seeds."),
        ("unknown", "unknown: halts hide too much of the value."),
        ("cases lost", "cases lost: the conditions and variants in which it is beaten, breaks a limit or halts."),
        ("(n=", "n: the runs that measured the value."),
        ("per node upgrade", "Node upgrades leave out rejoins, and those after a halt or the node's divergence."),
        ("exposed start", "An exposed start lets a node execute blocks that its software may get wrong."),
    ];

    public static KeyTable? AddedTo(KeyTable? table)
    {
        if (table is null) return null;
        string text = string.Join('\n', table.Columns
            .SelectMany(column => column.Cells.Select(cell => cell.Text).Append(column.Heading))
            .Concat(table.Rows.Select(row => row.Label)).Append(table.Caption));
        IEnumerable<string> own = table.Notes.Where(note => note is not DivergenceTable.Censored);
        return table with { Notes = [.. Of(text).Union(own)] };
    }

    public static IEnumerable<string> Of(string text) =>
        Entries.Where(entry => text.Contains(entry.Mark)).Select(entry => entry.Meaning);
}

namespace FlowSim.Analysis.Report;

/// <summary>Explains the marks and terms that a table uses.</summary>
internal static class KeyLegend
{
    /// <summary>A glossary. An entry is listed wherever its mark is printed, be it in a cell, a heading, a metric's
    /// name or a note, so the printed text itself selects it.</summary>
    private static readonly (string Mark, string Meaning)[] Entries =
    [
        ("≥", "≥ Lower bound: the runs halted, ended or otherwise did not show all of it."),
        ("≤", "≤ Upper bound: the runs ended before the value settled."),
        (DivergenceRows.ZeroMark, DivergenceRows.ZeroNote),
        (BlockSets.NotInFlowGoMark, $"{BlockSets.NotInFlowGoMark} Not in flow-go."),
        ("until halt", "until halt: the value covers only the time before the chain halted."),
        ("never:", "never: the percentile falls on a refused or lost transaction. The share is of that period."),
        ("inconclusive", "inconclusive: the runs show neither a difference nor equivalence."),
        ("unknown", "unknown: halts hide too much of the value."),
        ("cases lost", "cases lost: the conditions and variants in which it is beaten, breaks a limit or halts."),
        ("(n=", "n: the runs that measured the value."),
        ("node upgrade", "Node upgrades leave out rejoins, and those after a halt or the node's divergence."),
        ("exposed start", "An exposed start lets a node execute blocks that its software may get wrong."),
    ];

    /// <summary>The legend of some blocks: the entries of their marks, and the meanings of their verdicts.</summary>
    public static IEnumerable<string> Describe(IReadOnlyList<ResultBlock> blocks)
    {
        BlockRow[] rows = [.. blocks.SelectMany(block => block.Rows)];
        string cells = string.Join('\n', rows.SelectMany(row => row.Cells));
        // A set's name may contain any word, so only the symbols of labels count.
        string marksInLabels = string.Concat(rows.SelectMany(row => row.Label).Where(letter => !char.IsAscii(letter)));
        IEnumerable<string> termNotes = BlockTerm.All.Where(term => rows.Any(row => row.Term == term))
            .Select(term => $"{term.Word}: {term.Meaning}");
        IEnumerable<string> titlesAndNotes = blocks.SelectMany(block => block.Notes.Prepend(block.Title));
        return Describe(string.Join('\n', [cells, marksInLabels, .. titlesAndNotes])).Concat(termNotes);
    }

    /// <summary>A table with its legend before its own notes. The legend replaces the note on censored
    /// values.</summary>
    public static KeyTable? AddTo(KeyTable? table)
    {
        if (table is null) return null;
        string text = string.Join('\n', table.Columns
            .SelectMany(column => column.Cells.Select(cell => cell.Text).Append(column.Heading))
            .Concat(table.Rows.Select(row => row.Label)).Append(table.Caption));
        IEnumerable<string> notes = table.Notes.Where(note => note is not DivergenceTable.CensoredNote);
        return table with { Notes = [.. Describe(text).Union(Describe(table.Blocks)).Union(notes)] };
    }

    public static IEnumerable<string> Describe(string text) =>
        Entries.Where(entry => text.Contains(entry.Mark, StringComparison.OrdinalIgnoreCase))
            .Select(entry => entry.Meaning);
}

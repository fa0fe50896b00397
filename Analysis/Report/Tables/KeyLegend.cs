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
        ("until halt", "until halt: the value covers only the time before the chain halted."),
        ("never:", "never: the percentile falls on a refused or lost transaction. The share is of that period."),
        ("inconclusive", "inconclusive: the runs show neither a difference nor equivalence."),
        ("unknown", "unknown: halts hide too much of the value."),
        ("cases lost", "cases lost: the conditions and variants in which it is beaten, breaks a limit or halts."),
        ("(n=", "n: the runs that measured the value."),
        ("node upgrade", "Node upgrades leave out rejoins, and those after a halt or the node's divergence."),
        ("exposed start", "An exposed start lets a node execute blocks that its software may get wrong."),
    ];

    public static IEnumerable<string> Describe(string text) =>
        Entries.Where(entry => text.Contains(entry.Mark, StringComparison.OrdinalIgnoreCase))
            .Select(entry => entry.Meaning);
}

namespace FlowSim.Scenarios.Reference;

/// <summary>Builds a Markdown page from blocks. They are rendered at the end, so that a deferred block can depend on
/// later ones.</summary>
internal sealed class Page
{
    private readonly List<Func<string>> blocks =
        [() => "<!-- Written by `flowsim docs` from the definitions in the code. Do not edit. -->\n"];

    /// <summary>Starts a page with a do-not-edit notice.</summary>
    public Page(string title, string introduction)
    {
        Paragraph($"# {title}");
        Paragraph(introduction);
    }

    public override string ToString() => string.Concat(blocks.Select(block => block()));

    /// <summary>GitHub's anchor for a heading.</summary>
    public static string Anchor(string heading) => "#" + string.Concat(heading.ToLowerInvariant()
        .Where(c => char.IsAsciiLetterOrDigit(c) || c is ' ' or '-' or '_').Select(c => c == ' ' ? '-' : c));

    public void Heading(string heading) => Paragraph($"## {heading}");

    public void Paragraph(string paragraph) => blocks.Add(() => $"{paragraph}\n\n");

    /// <summary>Appends a table, escaping the cells.</summary>
    public void Table(IReadOnlyList<string> headings, IEnumerable<IReadOnlyList<string>> rows)
    {
        string text = TableText(headings, rows);
        blocks.Add(() => text);
    }

    /// <summary>Appends a paragraph that is known only when the page is complete; null leaves it out.</summary>
    public void DeferredParagraph(Func<string?> paragraph) =>
        blocks.Add(() => paragraph() is { } text ? $"{text}\n\n" : "");

    /// <summary>Appends a table whose rows are known only when the page is complete, if it has any.</summary>
    public void DeferredTable(IReadOnlyList<string> headings, Func<IEnumerable<IReadOnlyList<string>>> rows) =>
        blocks.Add(() => rows().ToArray() is [_, ..] finalRows ? TableText(headings, finalRows) : "");

    /// <summary>Leaves out a column that is empty in every row.</summary>
    private static string TableText(IReadOnlyList<string> headings, IEnumerable<IReadOnlyList<string>> rows)
    {
        IReadOnlyList<string>[] allRows = [.. rows];
        int[] columns =
            [.. Enumerable.Range(0, headings.Count).Where(column => allRows.Any(row => row[column].Length > 0))];
        return Row(columns.Select(column => headings[column])) + string.Concat(columns.Select(_ => "|---")) + "|\n"
            + string.Concat(allRows.Select(row => Row(columns.Select(column => Cell(row[column]))))) + "\n";
    }

    private static string Cell(string cell) => Quote.Markdown(cell, MarkdownPlace.Cell);

    private static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |\n";
}

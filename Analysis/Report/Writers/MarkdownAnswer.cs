using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Writes an answer and its details as Markdown.</summary>
internal static class MarkdownAnswer
{
    public static string Format(ComposedAnswer composed)
    {
        AnswerParts answer = composed.Parts;
        AnswerDetails details = composed.DetailParts.WithoutSetsOf(answer);
        return FormatAnswer(answer, WinnerFlags.List(composed)) + JoinBlocks(
        [
            .. FormatLabelledLines("Next", answer.Next),
            .. FormatSection("Details", [.. details.Sentences.Select(Escape), .. details.Blocks.SelectMany(FormatBlock),
                .. details.Tables.Select(FormatTable), FormatBullets(details.Findings.Concat(details.Notes))]),
        ]);
    }

    /// <summary>The answer without the next commands and the details, for pasting into a proposal.</summary>
    public static string FormatAnswer(AnswerParts answer, IEnumerable<WinnerFlags> winners) => JoinBlocks(
    [
        Escape(answer.Question), .. answer.Errors.Select(Escape),
        .. FormatSection("Answer", string.Concat(answer.Answer.Select(FormatAnswerLine))),
        .. FormatLabelledLines("Sets", answer.Sets), .. FormatKeyTable("Results", answer.Results),
        .. FormatKeyTable(OutcomeTable.Name, answer.Problems),
        .. FormatLabelledLines("Bounds", answer.Bounds), .. winners.SelectMany(FormatFlags),
        .. FormatLabelledLines("Assumptions", answer.Assumptions),
    ]);

    private static string JoinBlocks(string[] blocks) =>
        string.Concat(blocks.Where(block => block.Length > 0).Select(block => $"{block}\n\n"));

    private static string[] FormatFlags(WinnerFlags winner)
    {
        // The fence must be longer than any run of backticks inside it.
        string fence = new('`', 3 + winner.Lines.Count('`'));
        string release = winner.NeedsRelease
            ? "This set needs a flow-go release. Its results may not hold for its flags alone."
            : "These changes need no flow-go release.";
        return [$"## Flags of {Escape(winner.Set)}", release, $"{fence}\n{winner.Lines}{fence}"];
    }

    private static string FormatAnswerLine(string line, int index)
    {
        if (index == 0) return $"**{Escape(line)}**";
        return AnswerLines.IsItem(line) ? $"\n- {Escape(line.TrimStart())}" : $"\n\n{Escape(line)}";
    }

    private static string[] FormatBlock(ResultBlock block)
    {
        int[] filled = ResultBlock.FilledColumns([block]);
        string[][] rows = [.. block.Rows.Select(row => Row(row.Label, row.Cells))];
        return [FormatTable(new SummaryTable("", Row(block.Caption, block.Headings), rows, [])),
            FormatBullets(block.Notes)];

        string[] Row(string label, string[] cells) => [label, .. filled.Select(at => cells[at])];
    }

    private static string[] FormatSection(string name, params string[] blocks) =>
        blocks.All(block => block is "") ? [] : [$"## {name}", .. blocks];

    private static string[] FormatLabelledLines(string name, IEnumerable<LabelledLine> rows) =>
        FormatSection(name, FormatBullets(rows.Select(row => row.InOneText)));

    private static string[] FormatKeyTable(string name, KeyTable? table)
    {
        if (table is null) return [];
        string[][] rows = [.. table.Rows.Select((row, i) =>
            (string[])[NameRow(row), .. table.Columns.Select(column => column.Cells[i].Text)])];
        string[] header =
            [table.Corner, .. table.Columns.Select(column => PrefixWithGroup(column.Group, column.Heading))];
        string cells = rows is [] ? "" : FormatTable(new SummaryTable("", header, rows, []));
        return [$"## {Escape(table.Heading(name))}", .. table.Blocks.SelectMany(FormatBlock), cells,
            FormatBullets(table.Sentences.Concat(table.Notes))];

        static string NameRow(KeyRow row) => row.IsSubRow ? $"… {row.Label}" : PrefixWithGroup(row.Group, row.Label);
    }

    private static string PrefixWithGroup(string group, string label) => group is "" ? label : $"{group}: {label}";

    private static string FormatTable(SummaryTable table)
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        table.WriteMarkdown(text);
        return text.ToString().TrimEnd('\n');
    }

    private static string FormatBullets(IEnumerable<string> items) =>
        string.Join('\n', items.Select(item => $"- {Escape(item)}"));

    private static string Escape(string text) => Quote.Markdown(text);
}

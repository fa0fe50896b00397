using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Writes an answer and its details as Markdown.</summary>
internal static class MarkdownAnswer
{
    public static string Format(ComposedAnswer composed)
    {
        AnswerParts answer = composed.Parts;
        AnswerDetails details = composed.Appendix.After(answer);
        return Write(answer, WinnerFlags.List(composed)) + Join(
        [
            .. Rows("Next", answer.Next),
            .. Part("Details", [.. details.Sentences.Select(Escape), .. details.Blocks.SelectMany(Block),
                .. details.Tables.Select(Text), List(details.Findings.Concat(details.Notes))]),
        ]);
    }

    /// <summary>The answer without the next commands and the details, for pasting into a proposal.</summary>
    public static string Write(AnswerParts answer, IEnumerable<WinnerFlags> winners) => Join(
    [
        Escape(answer.Question), .. answer.Errors.Select(Escape),
        .. Part("Answer", string.Concat(answer.Answer.Select(Line))),
        .. Rows("Sets", answer.Sets), .. Table("Results", answer.Results), .. Table(OutcomeTable.Name, answer.Problems),
        .. Rows("Bounds", answer.Bounds), .. winners.SelectMany(Flags), .. Rows("Assumptions", answer.Assumptions),
    ]);

    private static string Join(string[] blocks) =>
        string.Concat(blocks.Where(block => block.Length > 0).Select(block => $"{block}\n\n"));

    private static string[] Flags(WinnerFlags winner)
    {
        // The fence must be longer than any run of backticks inside it.
        string fence = new('`', 3 + winner.Lines.Count('`'));
        string release = winner.NeedsRelease
            ? "This set needs a flow-go release. Its results may not hold for its flags alone."
            : "These changes need no flow-go release.";
        return [$"## Flags of {Escape(winner.Set)}", release, $"{fence}\n{winner.Lines}{fence}"];
    }

    private static string Line(string line, int index)
    {
        if (index == 0) return $"**{Escape(line)}**";
        return AnswerLines.IsItem(line) ? $"\n- {Escape(line.TrimStart())}" : $"\n\n{Escape(line)}";
    }

    private static string[] Block(ResultBlock block)
    {
        int[] filled = ResultBlock.FilledColumns([block]);
        string[][] rows = [.. block.Rows.Select(row => Row(row.Label, row.Cells))];
        return [Text(new SummaryTable("", Row(block.Caption, block.Headings), rows, [])), List(block.Notes)];

        string[] Row(string label, string[] cells) => [label, .. filled.Select(at => cells[at])];
    }

    private static string[] Part(string name, params string[] blocks) =>
        blocks.All(block => block is "") ? [] : [$"## {name}", .. blocks];

    private static string[] Rows(string name, IEnumerable<LabelledLine> rows) =>
        Part(name, List(rows.Select(row => row.InOneText)));

    private static string[] Table(string name, KeyTable? table)
    {
        if (table is null) return [];
        string[][] rows = [.. table.Rows.Select((row, i) =>
            (string[])[NameRow(row), .. table.Columns.Select(column => column.Cells[i].Text)])];
        string[] header = [table.Corner, .. table.Columns.Select(column => Within(column.Group, column.Heading))];
        string cells = rows is [] ? "" : Text(new SummaryTable("", header, rows, []));
        return [$"## {Escape(table.Heading(name))}", .. table.Blocks.SelectMany(Block), cells,
            List(table.Sentences.Concat(table.Notes))];

        static string NameRow(KeyRow row) => row.IsPart ? $"… {row.Label}" : Within(row.Group, row.Label);
    }

    private static string Within(string group, string label) => group is "" ? label : $"{group}: {label}";

    private static string Text(SummaryTable table)
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        table.WriteMarkdown(text);
        return text.ToString().TrimEnd('\n');
    }

    private static string List(IEnumerable<string> items) =>
        string.Join('\n', items.Select(item => $"- {Escape(item)}"));

    private static string Escape(string text) => Quote.Markdown(text);
}

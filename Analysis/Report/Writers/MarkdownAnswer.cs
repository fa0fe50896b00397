using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Writes an answer and its details as Markdown.</summary>
internal static class MarkdownAnswer
{
    public static string Format(ComposedAnswer composed)
    {
        AnswerParts answer = composed.Parts;
        AnswerDetails details = composed.DetailParts;
        return FormatAnswer(answer, WinnerFlags.List(composed)) + JoinBlocks(
        [
            .. answer.Next.Select(line => Escape(line.InOneText)),
            .. FormatSection("Details", [.. details.Sentences.Select(Escape), FormatTimeline(details.Timeline),
                .. FormatTable(details.Table), .. details.Tables.Select(FormatTable),
                FormatBullets(details.Findings.Concat(details.Notes))]),
        ]);
    }

    /// <summary>The answer without the next command and the details, for pasting into a proposal.</summary>
    public static string FormatAnswer(AnswerParts answer, IEnumerable<WinnerFlags> winners) => JoinBlocks(
    [
        Escape(answer.Question), .. answer.Errors.Select(Escape),
        .. FormatSection("Answer", string.Concat(answer.Answer.Select(FormatAnswerLine))),
        FormatTimeline(answer.Timeline), .. FormatTable(answer.Table), .. answer.Warnings.Select(Escape),
        Escape(answer.Absent), .. winners.SelectMany(FormatFlags),
        .. answer.Assumptions.Select(line => Escape(line.InOneText)),
    ]);

    private static string JoinBlocks(string[] blocks) =>
        string.Concat(blocks.Where(block => block.Length > 0).Select(block => $"{block}\n\n"));

    private static string[] FormatFlags(WinnerFlags winner)
    {
        // The fence must be longer than any run of backticks inside it.
        string fence = new('`', 3 + winner.Lines.Count('`'));
        return [$"## Flags of {Escape(winner.Set)}", winner.Release, $"{fence}\n{winner.Lines}{fence}"];
    }

    private static string FormatAnswerLine(string line, int index)
    {
        if (index == 0) return $"**{Escape(line)}**";
        return AnswerLines.IsItem(line) ? $"\n- {Escape(line.TrimStart())}" : $"\n\n{Escape(line)}";
    }

    private static string[] FormatSection(string name, params string[] blocks) =>
        blocks.All(block => block is "") ? [] : [$"## {name}", .. blocks];

    private static string FormatTimeline(IEnumerable<LabelledLine> events) =>
        FormatBullets(events.Select(entry => entry.Label is "" ? entry.Text : entry.InOneText));

    private static string[] FormatTable(Table? table)
    {
        if (table is null) return [];
        var layout = TableLayout.Of(table);
        string[][] rows = [.. layout.Lines.Select(line =>
            (string[])[line.IsNote ? $"… {line.Label}" : line.Label, .. line.Cells.Select(cell => cell.Text)])];
        return [Escape(layout.Caption), FormatTable(new SummaryTable("", layout.FlatHeadings(), rows, []))];
    }

    private static string FormatTable(SummaryTable table)
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        table.WriteMarkdown(text);
        return text.ToString().TrimEnd('\n');
    }

    private static string FormatBullets(IEnumerable<string> items) =>
        string.Join('\n', items.Select(item => $"- {Escape(item)}"));

    public static string Escape(string text) => Quote.Markdown(text);
}

using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Reduces the blocks of any format to one text, in which each cell follows the heading above it.</summary>
internal static class BlockText
{
    private const int LabelIndent = 4;

    public static string Of(IEnumerable<ResultBlock> blocks) => string.Concat(
        from block in blocks
        let rows = block.Rows.Select(row => row.Label + Cells(block.Headings, row.Cells))
        select block.Caption + string.Concat(rows.Concat(block.Notes)));

    /// <summary>A number ends where its heading ends, and a verdict begins where its heading begins.</summary>
    public static string OfTerminal(string text)
    {
        List<string> read = [];
        Match[] headings = [];
        bool isNote = false;
        foreach (string line in text.Split('\n'))
        {
            Match[] pieces = [.. Pattern(@"\S+( \S+)*").Matches(line).Cast<Match>()];
            isNote = line.Says(isNote ? "^    " : "^    [^ ].*: ");
            if (line.Says(@"^ {6,}(median|mean|share|count|value|state)(  +((its )?\d+% CI|change|verdict))*$"))
                headings = pieces;
            else if (isNote) read.Add(line);
            else read.AddRange(pieces.Select(piece => Under(headings, piece)));
        }

        return string.Concat(read);
    }

    public static string OfMarkdown(string text) => string.Concat(text.Split("\n\n").Select(paragraph =>
    {
        if (!paragraph.StartsWith('|')) return paragraph;
        string[][] rows =
            [.. paragraph.Trim().Split('\n').Select(line => line.Split('|', StringSplitOptions.TrimEntries)[1..^1])];
        return rows[0][0] + string.Concat(rows.Skip(2).Select(row => row[0] + Cells(rows[0][1..], row[1..])));
    }));

    private static string Under(Match[] headings, Match piece)
    {
        if (piece.Index <= LabelIndent) return piece.Value;
        Match? above = Array.Find(headings, match =>
            match.Value is "verdict"
                ? match.Index == piece.Index : match.Index + match.Length == piece.Index + piece.Length);
        return Cells([$"{above}"], [piece.Value]);
    }

    private static string Cells(string[] headings, string[] cells) =>
        string.Concat(headings.Zip(cells, (heading, cell) => cell is "" ? "" : $"|{heading}={cell}|"));
}

using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.SameCells;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Reads a table in the terminal as the eye does: a column is the text that begins at one position.</summary>
/// <param name="outline">Tells where the caption, the headings and the rows end. Its cells are not used.</param>
internal sealed class TerminalTable(string part, KeyTable outline)
{
    private const int Margin = 2, Indented = 4;

    private readonly Queue<string> lines = new(part.Split('\n'));
    private readonly List<string> columns = [];

    /// <summary>The text around the table, and then each column with its heading, the labels first.</summary>
    public string[] Read(string name)
    {
        string caption = "";
        while (Bare(caption).Length < Bare(outline.Heading(name)).Length && lines.Count > 0) caption += lines.Dequeue();
        ReadBlock();
        while (Take(line => line is "") is [_]) ReadBlock();
        return [caption + string.Concat(lines), .. columns];
    }

    private static int IndentOf(string line) => line.Length - line.TrimStart().Length;

    private static Match[] Pieces(IEnumerable<string> some) =>
        [.. some.SelectMany(line => Pattern(@"\S+( \S+)*").Matches(line))];

    private static string TextAt(Match[] pieces, Func<int, bool> isAt) =>
        string.Concat(pieces.Where(piece => isAt(piece.Index)).Select(piece => piece.Value));

    private void ReadBlock()
    {
        string first = outline.Rows[0].Group + outline.Rows[0].Label;
        Match[] head = Pieces(Take(line =>
            IndentOf(line) != Margin || !first.StartsWith(Pieces([line])[0].Value, StringComparison.Ordinal)));
        (string Group, string[] Lines)[] rows = [.. Rows()];
        int[] starts = [.. head.Concat(Pieces(rows.Select(row => row.Lines[0]))).Select(piece => piece.Index)
            .Where(start => start > Indented).Distinct().Order()];
        int edge = starts.FirstOrDefault(int.MaxValue);
        List<string> block =
        [
            string.Join('|', [TextAt(head, at => at < edge),
                .. rows.Select(row => row.Group + TextAt(Pieces(row.Lines), at => at < edge))]),
            .. starts.Select(start => string.Join('|', [TextAt(head, at => at == start),
                .. rows.Select(row => TextAt(Pieces(row.Lines), at => at == start))])),
        ];

        // Every block repeats the labels. A group's heading is above its first column in the block.
        int repeated = block.Zip(columns.Take(1 + outline.Columns.Count(column => column.IsLabel)))
            .Count(pair => Same(Bare(pair.First), Bare(pair.Second)));
        string? before = null;
        foreach (string column in block.Skip(repeated))
        {
            string? group = outline.Columns.ElementAtOrDefault(columns.Count - 1)?.Group;
            columns.Add((Same(group, before) ? group : "") + column);
            before = group;
        }
    }

    /// <summary>An indented row belongs to the group above it, or else is a part of the row above it.</summary>
    private IEnumerable<(string Group, string[] Lines)> Rows()
    {
        string group = "…";
        foreach (KeyRow row in outline.Rows.TakeWhile(_ => lines.Count > 0))
        {
            if (row.Group is not "" && IndentOf(lines.Peek()) == Margin) group = lines.Dequeue();
            string line = lines.Dequeue();
            yield return (IndentOf(line) == Indented || row is { Label: "", Group: not "" } ? group : "",
                [line, .. Take(next => IndentOf(next) is not (0 or Margin or Indented))]);
        }
    }

    private List<string> Take(Func<string, bool> belongs)
    {
        List<string> taken = [];
        while (lines.TryPeek(out string? line) && belongs(line)) taken.Add(lines.Dequeue());
        return taken;
    }
}

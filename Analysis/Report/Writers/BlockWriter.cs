using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Writes result blocks to a terminal, in columns under one line of headings. No cell wraps: a label that does
/// not fit gets its own line.</summary>
internal sealed class BlockWriter
{
    private const string Gap = "  ", RowIndent = "    ";

    private readonly TextWriter text;
    private readonly int width, labelWidth, cellStart;
    private readonly (int At, int Width)[] columns;

    private BlockWriter(TextWriter text, ResultBlock[] blocks, int width)
    {
        (this.text, this.width) = (text, width);
        BlockRow[] rows = [.. blocks.SelectMany(block => block.Rows)];
        string[][] lines = [blocks[0].Headings, .. rows.Select(row => row.Cells)];
        columns = [.. ResultBlock.FilledColumns(blocks)
            .Select(columnIndex => (columnIndex, lines.Max(line => line[columnIndex].Length)))];
        int roomForLabels = width - RowIndent.Length - columns.Sum(column => Gap.Length + column.Width);
        labelWidth =
            rows.Select(row => row.Label.Length).Where(length => length <= roomForLabels).DefaultIfEmpty().Max();
        // If even the cells alone are too wide, they give up their indent.
        cellStart = Math.Max(Gap.Length, RowIndent.Length + labelWidth + Gap.Length + Math.Min(0, roomForLabels));
    }

    /// <summary>Writes the blocks, and repeats the headings only where they change.</summary>
    public static void Write(TextWriter text, IReadOnlyList<ResultBlock> blocks, int width)
    {
        int[] filled = ResultBlock.FilledColumns(blocks);
        for (int first = 0; first < blocks.Count;)
        {
            string[] headings = blocks[first].Headings;
            ResultBlock[] blocksWithSameHeadings = [.. blocks.Skip(first).TakeWhile(block =>
                filled.All(columnIndex => block.Headings[columnIndex] == headings[columnIndex]))];
            BlockWriter writer = new(text, blocksWithSameHeadings, width);
            writer.WriteRow("", headings, Tone.Plain);
            foreach (ResultBlock block in blocksWithSameHeadings) writer.WriteBlock(block);
            first += blocksWithSameHeadings.Length;
        }
    }

    private void WriteBlock(ResultBlock block)
    {
        WriteProse(Gap + block.Caption, Gap);
        foreach (BlockRow row in block.Rows)
        {
            bool fits = row.Label.Length <= labelWidth;
            if (!fits) WriteProse(RowIndent + row.Label, RowIndent);
            WriteRow(fits ? row.Label : "", row.Cells, row.Tone);
        }

        foreach (string note in block.Notes) WriteProse(RowIndent + note, RowIndent + Gap);
    }

    private void WriteRow(string label, string[] cells, Tone tone)
    {
        IEnumerable<string> padded = columns.Select(column =>
            column.At is BlockRow.VerdictColumn ? cells[column.At] : cells[column.At].PadLeft(column.Width));
        text.Write((label is "" ? "" : RowIndent + label).PadRight(cellStart));
        TerminalLines.Write(text, string.Join(Gap, padded).TrimEnd(), tone);
        text.Write("\n");
    }

    private void WriteProse(string line, string indent) =>
        TerminalLines.WriteLine(text, line, Tone.Plain, width, indent);
}

using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Text;

/// <param name="Span">How many cells it stands above.</param>
internal sealed record LayoutHeading(string Text, int Span);

internal sealed record LayoutCell(string Text)
{
    public Tone Tone { get; init; }

    public RunKey? Run { get; init; }

    public string? Event { get; init; }
}

/// <param name="Label">Neighbouring lines may share it. Their first cells then tell them apart.</param>
internal sealed record LayoutLine(string Label, IReadOnlyList<LayoutCell> Cells)
{
    /// <summary>Whether it has the intervals, changes or remarks of a line above.</summary>
    public bool IsNote { get; init; }
}

/// <summary>A <see cref="Table"/> as headings and lines of text, which every format renders as they are.</summary>
/// <param name="Headings">Up to two lines, without the corner above the labels.</param>
internal sealed record TableLayout(
    string Caption, IReadOnlyList<IReadOnlyList<LayoutHeading>> Headings, IReadOnlyList<LayoutLine> Lines)
{
    public string Corner { get; init; } = "";

    /// <summary>Whether each line's first cell continues its label.</summary>
    public bool HasSecondLabel { get; init; }

    /// <summary>The headings in one line, for formats without spans. The corner is the first.</summary>
    public string[] FlatHeadings()
    {
        string[][] spread = [.. Headings.Select(line =>
            line.SelectMany(heading => Enumerable.Repeat(heading.Text, heading.Span)).ToArray())];
        return [Corner, .. Enumerable.Range(0, Lines[0].Cells.Count)
            .Select(i => string.Join(": ", spread.Select(line => line[i]).Where(text => text is not "")))];
    }

    public static TableLayout Of(Table table)
    {
        LayoutLine[][] linesByRow = [.. table.Rows.Select(row => RowLines.Of(row, table).ToArray())];
        LayoutLine[] lines = [.. linesByRow.SelectMany(row => row)];
        TableLayout layout = table.Arrangement switch
        {
            Arrangement.ColumnsAcross => new("", HeadingsOf(table.Columns), lines),
            Arrangement.RowsAcross => Turn(table.Columns, [.. lines.Chunk(1)]),
            Arrangement.RowsAcrossStacked => Turn(table.Columns, linesByRow),
            Arrangement.GroupsAcross => Fold(table.Columns, lines, column => (column.Group, column.Heading)),
            _ => Fold(table.Columns, lines, column => (column.Heading, column.Group)),
        };
        return layout with { Caption = CaptionOf(table) };
    }

    private static string CaptionOf(Table table)
    {
        string[] proposed = [.. table.Columns.Where(column => !column.IsInFlowGo)
            .Select(column => column.Series is "" ? column.Heading : column.Series).Distinct()];
        string[] cut = [.. new[] { (Count: table.CutRows, Noun: "row"), (Count: table.CutColumns, Noun: "case") }
            .Where(part => part.Count > 0).Select(part => Strings.Count(part.Count, $"more {part.Noun}"))];
        string caption = table.Caption + (table.Axis is "" ? "" : $", by {table.Axis}");
        if (proposed is not [])
        {
            caption += table.Columns.Any(column => column.IsInFlowGo)
                ? $"; not in flow-go: {string.Join(", ", proposed)}" : "; not in flow-go";
        }

        string misses = table.CutMisses == 0 ? ""
            : FormattableString.Invariant($", {table.CutMisses} with a missed bound");
        return cut is [] ? caption : $"{caption} (--details has {Strings.Joined(cut, "and")}{misses})";
    }

    private static IReadOnlyList<LayoutHeading>[] HeadingsOf(IReadOnlyList<Column> columns)
    {
        List<LayoutHeading> groups = [];
        foreach (Column column in columns)
        {
            if (groups is [.., var last] && last.Text == column.Group) groups[^1] = last with { Span = last.Span + 1 };
            else groups.Add(new(column.Group, 1));
        }

        IReadOnlyList<LayoutHeading>[] lines = [groups, Single(columns.Select(column => column.Heading))];
        return Array.FindAll(lines, line => line.Any(heading => heading.Text is not ""));
    }

    private static LayoutHeading[] Single(IEnumerable<string> texts) =>
        [.. texts.Select(text => new LayoutHeading(text, 1))];

    /// <param name="stacks">The lines that share a heading: one of values, and any notes that go below it.</param>
    private static TableLayout Turn(IReadOnlyList<Column> columns, LayoutLine[][] stacks)
    {
        bool hasGroups = columns.Any(column => column.Group is not "");
        IEnumerable<string> headings = stacks.Select(stack => stack[0].Label);
        string[] notes = [.. stacks.SelectMany(stack => stack.Skip(1)).Select(note => note.Label).Distinct()];
        return new("", [Single(hasGroups ? headings.Prepend("") : headings)], [.. columns.SelectMany(LinesOf)])
        { HasSecondLabel = hasGroups };

        IEnumerable<LayoutLine> LinesOf(Column column, int index)
        {
            yield return Label(column.Heading, isNote: false, stacks.Select(stack => stack[0].Cells[index]));
            foreach (string note in notes)
            {
                LayoutCell[] cells = Array.ConvertAll(stacks,
                    stack => stack.Skip(1).FirstOrDefault(line => line.Label == note)?.Cells[index] ?? new(""));
                if (cells.Any(cell => cell.Text is not "")) yield return Label(note, isNote: true, cells);
            }

            LayoutLine Label(string label, bool isNote, IEnumerable<LayoutCell> cells) => hasGroups
                ? new(column.Group, [new(isNote ? $"  {label}" : label), .. cells])
                : new(label, [.. cells]) { IsNote = isNote };
        }
    }

    /// <summary>Spreads each line over a grid of the columns' two names.</summary>
    private static TableLayout Fold(
        IReadOnlyList<Column> columns, LayoutLine[] lines, Func<Column, (string Across, string Down)> placeOf)
    {
        (string Across, string Down)[] places = [.. columns.Select(placeOf)];
        string[] across = [.. places.Select(place => place.Across).Distinct()];
        Dictionary<(string, string), int> indexes = places.Index().ToDictionary(at => at.Item, at => at.Index);
        IEnumerable<LayoutLine> folded =
            from line in lines
            from down in places.Select(place => place.Down).Distinct()
            let cells = Array.ConvertAll(across,
                name => indexes.TryGetValue((name, down), out int index) ? line.Cells[index] : new LayoutCell(""))
            where cells.Any(cell => cell.Text is not ("" or "-"))
            select line with { Cells = [new(down), .. cells] };
        return new("", [Single(across.Prepend(""))], [.. folded]) { HasSecondLabel = true };
    }
}

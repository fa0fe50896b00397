using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using Line = System.Collections.Generic.IReadOnlyList<FlowSim.Scenarios.Reading.YamlScalar>;

namespace FlowSim.Scenarios.Format;

/// <summary>The cells of a <see cref="SetTable"/> without titles and notes, whichever way it is laid out.</summary>
/// <param name="Headings">What each cell of a set gives: its name, its description or an input.</param>
/// <param name="Sets">The cells of each set, in the order of the headings. They keep their places in the file.</param>
internal sealed record SetGrid(Line Headings, IReadOnlyList<Line> Sets)
{
    /// <summary>How many rows of titles and notes may precede the header.</summary>
    public const int MaxTitleRows = 30;

    /// <summary>The unit of each heading, if the table lists them apart; otherwise empty.</summary>
    public Line Units { get; init; } = [];

    /// <summary>The number in the file of each set's column, from 1; null if each set is a row.</summary>
    public IReadOnlyList<int>? Columns { get; init; }

    /// <summary>The empty row or column that precedes the first set; null for none.</summary>
    public (SourcePosition At, string Name)? EmptyLineBeforeSets { get; init; }

    /// <summary>Warnings that the table may mean something else.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The word in messages for what an input occupies in the file: "row" or "column".</summary>
    public string InputLineWord => Columns is null ? "column" : "row";

    /// <summary>The word in messages for what a set occupies in the file: "row" or "column".</summary>
    public string SetLineWord => Columns is null ? "row" : "column";

    /// <summary>Finds the header and the layout of a table. A header of inputs means a set per row.</summary>
    /// <exception cref="ScenarioException">A cell has no place in the layout.</exception>
    public static SetGrid Of(TableText table)
    {
        int headerRow = table.Rows.Take(MaxTitleRows).Index()
            .MaxBy(row => RankAsHeader(row.Item)).Index;
        var inColumns = SetsInColumns.Find(table);
        if (inColumns is null) return ReadSetsInRows(table, headerRow);
        if (!IsHeader(table, headerRow)) return inColumns.ToGrid();
        SetGrid grid = ReadSetsInRows(table, headerRow);
        return grid with { Notes = [.. grid.Notes, .. grid.AmbiguityNote()] };
    }

    /// <summary>Whether a row is a comment, a Markdown fence, the header again, or a sentence below an empty line.
    /// </summary>
    public static bool IsNote(Line row, Line above, Line header)
    {
        if (IsComment(row) || row.Select(cell => cell.Text).SequenceEqual(header.Select(cell => cell.Text)))
            return true;
        bool isMarkdownFence = row is [{ Text: ['`', ..] }];
        if (isMarkdownFence) return true;
        return row is [var only] && header.Count > 1 && IsRemark(only, above);
    }

    /// <summary>Whether a row starts with an unquoted #, other than in a number such as "#1".</summary>
    public static bool IsComment(Line row) =>
        row[0] is { IsQuoted: false, Text: ['#', ..] and not ['#', >= '0' and <= '9', ..] };

    /// <summary>Whether a row's first cell is a sentence below an empty line.</summary>
    public static bool IsRemark(YamlScalar first, Line above) => first.At.Line > above[^1].At.Line + 1
        && (first.Text.Split(' ').Length > 3 || first.Text.Contains(": "));

    public static bool IsEmpty(YamlScalar cell) => Keyboard.Normalize(cell.Text) is "" or "-";

    /// <summary>The row and the column of a set's cell in the file, for messages.</summary>
    public string DescribeCell(int set, int headingIndex)
    {
        int line = Sets[set][headingIndex].At.Line;
        string heading = Headings.ElementAtOrDefault(headingIndex)?.Text ?? "";
        if (Columns is not null) return Invariant($"row {line} ('{heading}'), {DescribeColumn(set)}");
        return Invariant($"row {line}, column ") + (heading is "" ? Invariant($"{headingIndex + 1}") : $"'{heading}'");
    }

    /// <summary>A set's column by its heading, or else by its number.</summary>
    public string DescribeColumn(int set) => Headings[0].Text is SetColumn.NameKey && Sets[set][0].Text is not ""
        ? $"column '{Sets[set][0].Text}'"
        : Invariant($"column {Columns![set]}");

    /// <summary>The header has the most known headings. In a tie, a title such as "## Timeouts" loses.</summary>
    private static (int Known, bool IsNoComment) RankAsHeader(Line row)
    {
        int knownHeadings = row.Count(cell => SetColumn.Find(cell) is not null);
        return (knownHeadings, knownHeadings > 0 && !IsComment(row));
    }

    private static SetGrid ReadSetsInRows(TableText table, int headerRow)
    {
        Line header = table.Rows[headerRow];
        int[] rows = [.. Enumerable.Range(headerRow + 1, table.Rows.Count - headerRow - 1)
            .Where(i => !IsNote(table.Rows[i], table.Rows[i - 1], header))];
        (Line[] sets, var notes) = AlignedRows.Of(table, header, [.. rows.Select(i => table.Rows[i])]);
        bool hasUnits = sets is [var first, ..] && AreUnits(first, header);
        int firstSetRow = rows.ElementAtOrDefault(hasUnits ? 1 : 0);
        SourcePosition[] gaps =
            [.. table.Gaps.Where(gap => gap.Before > headerRow && gap.Before <= firstSetRow).Select(gap => gap.At)];
        return new SetGrid(header, hasUnits ? sets[1..] : sets)
        {
            Units = hasUnits ? sets[0] : [],
            Notes = notes,
            EmptyLineBeforeSets = gaps is [var position, ..] ? (position, Invariant($"row {position.Line}")) : null,
        };
    }

    /// <summary>Whether a line of cells lists units: it has no digit, and a unit such as "ms" under some
    /// input.</summary>
    public static bool AreUnits(Line cells, Line headings) => !cells.Any(cell => cell.Text.Any(char.IsAsciiDigit))
        && cells.Zip(headings).Any(pair => SetColumn.Find(pair.Second) is { IsText: false } && IsUnit(pair.First));

    private static bool IsUnit(YamlScalar cell) =>
        InputNumber.Of(Yaml.Word($"1{SetColumn.UnitIn(cell)}")) is { Unit: not ("" or "x") };

    /// <summary>Whether a row has only known headings. A single one must not stand above longer rows.</summary>
    private static bool IsHeader(TableText table, int headerRow)
    {
        Line header = table.Rows[headerRow];
        YamlScalar[] headings = [.. header.Where(cell => cell.Text is not ("" or "#"))];
        return Array.TrueForAll(headings, cell => SetColumn.Find(cell) is not null)
            && (headings.Length > 1
                || table.Rows.Skip(headerRow).All(row => row.Count <= header.Count || IsComment(row)));
    }

    /// <summary>The note on a table whose sets are all named like inputs, so that both layouts fit.</summary>
    private IEnumerable<string> AmbiguityNote()
    {
        if (Headings[0].Text.Contains("set", StringComparison.OrdinalIgnoreCase)) yield break;
        if (Sets is [] || !Sets.All(set => SetColumn.IsInput(set[0]))) yield break;
        yield return $"{Headings[0].At}: both the first row and the first column name inputs, and each row is read as "
            + "a set; write 'parameter' in the first cell if each column is a set, or 'set' to keep the rows";
    }
}

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>A row of a recorded CSV file, whose first line names the columns. No cell contains a comma.</summary>
internal sealed class RecordedRow(string file, int line, string[] columns, string[] cells)
{
    /// <summary>Reads a file's rows.</summary>
    /// <exception cref="RecordingException">A row has more or fewer cells than there are columns.</exception>
    public static List<RecordedRow> Read(string path)
    {
        List<RecordedRow> rows = [];
        string[]? columns = null;
        string[] lines = File.ReadAllLines(path);
        for (int i = 0; i < lines.Length; i++)
        {
            if (string.IsNullOrWhiteSpace(lines[i])) continue;
            string[] cells = [.. lines[i].Split(',').Select(cell => cell.Trim().Trim('"'))];
            bool isHeader = columns is null;
            columns ??= cells;
            var row = new RecordedRow(Path.GetFileName(path), line: i + 1, columns, cells);
            if (cells.Length != columns.Length)
                throw row.Error(FormattableString.Invariant($"{cells.Length} cells for {columns.Length} columns"));
            if (!isHeader) rows.Add(row);
        }

        return rows;
    }

    /// <summary>A cell's text.</summary>
    /// <exception cref="RecordingException">There is no such column.</exception>
    public string Text(string column)
    {
        int index = Array.IndexOf(columns, column);
        if (index >= 0) return cells[index];
        throw Error($"column {column} is missing; the first line must name the columns, separated by commas");
    }

    /// <summary>The number, with its written precision; null for an empty cell.</summary>
    /// <exception cref="RecordingException">The cell holds something else.</exception>
    public decimal? Number(string column)
    {
        string text = Text(column);
        if (text.Length == 0) return null;
        if (decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)) return number;
        throw Error($"{column} is '{text}', not a number");
    }

    /// <summary>A cell's number.</summary>
    /// <exception cref="RecordingException">The cell holds no number.</exception>
    public decimal RequiredNumber(string column) => Number(column) ?? throw Error($"{column} is empty");

    private RecordingException Error(string problem) => new(FormattableString.Invariant($"{file}:{line}: {problem}"));
}

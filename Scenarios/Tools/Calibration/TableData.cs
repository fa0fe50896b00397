using System.Text;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Streams a table of measurements: block headers, round-trip times or Grafana series.</summary>
/// <remarks>The first row that is recognized as a heading decides which of the three it is, and so how the rows below
/// are read. <see cref="TableText"/> splits the file in blocks of lines, each below a copy of the heading. A few
/// damaged rows are tolerated, as an interrupted download leaves them.</remarks>
internal sealed class TableData(DataFile file, HeaderList headers, MetricSamples metrics, PingLog pings, DataUse use)
{
    private const int BlockChars = 16 * 1024;

    /// <summary>
    /// How many damaged rows are tolerated, in addition to 1 % of the good rows. More indicate a wrong format, not an
    /// interrupted download.
    /// </summary>
    private const int ToleratedDamagedRows = 3;

    private const int MinGoodRows = 5;

    /// <summary>The names of the columns that identify a ping's network path; one column of each group is
    /// used.</summary>
    private static readonly string[][] PathColumnNames =
    [
        ["source", "src", "from"], ["node", "node id", "instance"],
        ["host", "hostname", "target", "destination", "dest", "dst", "to", "address", "addr", "ip"],
        ["peer", "peer id", "remote", "server", "endpoint", "path", "route", "link"],
    ];

    /// <summary>Reads one row; null until a heading is found.</summary>
    private Action<IReadOnlyList<YamlScalar>>? readRow;
    private IReadOnlyList<YamlScalar> heading = [];
    private IReadOnlyList<YamlScalar> previousRow = [];
    private string headingText = "";
    private ScenarioException? firstDamage;
    private int damagedRows;
    private int goodRows;

    /// <summary>Reads the whole file.</summary>
    /// <returns>Whether it has a heading that is understood.</returns>
    /// <exception cref="ScenarioException">More rows are damaged than an interruption explains.</exception>
    public bool Read()
    {
        List<string> block = [];
        (int firstLine, int size, int quotes) = (1, 0, 0);
        foreach (string line in file.Lines())
        {
            // A quoted cell may span lines; an unclosed quote must not block the stream.
            if (size > BlockChars && block.Count > MinGoodRows && (quotes % 2 == 0 || size > 4 * BlockChars))
            {
                ReadBlock(block, firstLine, endsWithinLine: false);
                if (readRow is null) return false;
                (firstLine, size, quotes) = (firstLine + block.Count, 0, 0);
                block.Clear();
            }

            block.Add(line);
            (size, quotes) = (size + line.Length + 1, quotes + line.AsSpan().Count('"'));
        }

        ReadBlock(block, firstLine, file.EndsWithinLine);
        if (firstDamage is not null && goodRows < MinGoodRows) throw firstDamage;
        return readRow is not null;
    }

    private void ReadBlock(List<string> lines, int firstLine, bool endsWithinLine)
    {
        IReadOnlyList<IReadOnlyList<YamlScalar>> rows;
        try
        {
            rows = SplitRows(lines, firstLine);
        }
        catch (ScenarioException error)
        {
            if (lines.Count > 1)
            {
                // Bisect to find the lines that cannot be split into cells.
                ReadBlock(lines[..(lines.Count / 2)], firstLine, endsWithinLine: false);
                ReadBlock(lines[(lines.Count / 2)..], firstLine + lines.Count / 2, endsWithinLine);
            }
            else if (endsWithinLine) IgnoreCut(firstLine);
            else if (readRow is not null)
            {
                // The error's own position is relative to the block, so replace it.
                string problem = error.At is { } at
                    ? error.Message.Replace($"{new SourcePosition(at.File, at.Line, at.Column)}: ", "")
                    : error.Message;
                RecordDamage(new SourcePosition(file.Name, firstLine, 1).Error(problem));
            }

            return;
        }

        foreach ((int index, IReadOnlyList<YamlScalar> row) in rows.Index())
        {
            if (readRow is null) TryHeading(row, rows.Skip(index + 1), lines, firstLine);
            else if (endsWithinLine && row[0].At.Line == firstLine + lines.Count - 1 && IsShort(row))
                IgnoreCut(row[0].At.Line);
            // Concatenated downloads repeat the heading.
            else if (!row.Select(cell => cell.Text).SequenceEqual(heading.Select(cell => cell.Text))) ReadRow(row);
        }
    }

    private IReadOnlyList<IReadOnlyList<YamlScalar>> SplitRows(List<string> lines, int firstLine)
    {
        if (lines.TrueForAll(string.IsNullOrWhiteSpace)) return [];
        StringBuilder text = new(headingText);
        // Blank out lines in brackets before the heading, or TableText would take the file for JSON.
        foreach (string line in lines)
            text.Append(headingText.Length == 0 && line.AsSpan().TrimStart() is ['[' or '{', ..] ? "" : line)
                .Append('\n');
        int headingLines = headingText.AsSpan().Count('\n');
        return [.. TableText.Read(new InputFile(file.Name, [], text.ToString())).Rows
            .Where(row => row[0].At.Line > headingLines)
            .Select(row => firstLine == headingLines + 1 ? row : Renumber(row))];

        IReadOnlyList<YamlScalar> Renumber(IReadOnlyList<YamlScalar> row) => [.. row.Select(cell =>
            cell with { At = cell.At with { Line = cell.At.Line - headingLines + firstLine - 1 } })];
    }

    private void TryHeading(
        IReadOnlyList<YamlScalar> row, IEnumerable<IReadOnlyList<YamlScalar>> below, List<string> lines, int firstLine)
    {
        readRow = TryCreateHeaderReader(row) ?? TryCreateSeriesReader(row) ?? TryCreatePingReader(row, below);
        if (readRow is null) return;
        (heading, previousRow) = (row, []);
        headingText = string.Concat(lines[(row[0].At.Line - firstLine)..(row[^1].At.Line - firstLine + 1)]
            .Select(line => line + "\n"));
        // Close a quoted last cell that spans lines.
        if (headingText.AsSpan().Count('"') % 2 == 1) headingText += "\"\n";
    }

    private void ReadRow(IReadOnlyList<YamlScalar> row)
    {
        readRow!(row);
        previousRow = row;
    }

    private Action<IReadOnlyList<YamlScalar>>? TryCreateHeaderReader(IReadOnlyList<YamlScalar> names)
    {
        int[] columns = [.. HeaderList.FieldNames.Select(field => FindColumn(names, field))];
        if (columns[(int)HeaderField.Height] < 0 || columns[(int)HeaderField.Time] < 0) return null;
        return row =>
        {
            YamlScalar? ScalarOf(HeaderField field) => Cell(row, columns[(int)field]);
            Header header;
            try
            {
                header = ScalarOf(HeaderField.Height) is { Text.Length: > 0 } height
                    && ScalarOf(HeaderField.Time) is { } time
                    ? headers.Parse(height, time, ScalarOf(HeaderField.View), ScalarOf(HeaderField.Proposer))
                    : throw row[0].At.Error("this line has no height or no time");
                if (IsSpliced(row, columns[(int)HeaderField.Time], header))
                    throw row[0].At.Error("this line looks like two lines joined by an interrupted download");
            }
            catch (ScenarioException error)
            {
                RecordDamage(error);
                return;
            }

            headers.Add(header, ScalarOf(HeaderField.Chain)?.Text);
            goodRows++;
        };
    }

    /// <summary>Whether a restarted download appended its first line to the previous download's truncated
    /// line.</summary>
    private bool IsSpliced(IReadOnlyList<YamlScalar> row, int timeColumn, Header header)
    {
        const double MostBlocksPerSecond = 1000;
        int extra = row.Count - heading.Count;
        bool hasGrown = extra > 0 && row.Count > previousRow.Count && previousRow.Count > 0;
        if (hasGrown && EndsInRowOrHeading()) return true;
        // Two heights that were joined read as one far larger number.
        return headers.Current is [.., var last] && header.Height > 5 * last.Height
            && header.Height - last.Height > MostBlocksPerSecond * (1 + Math.Abs(header.Seconds - last.Seconds));

        bool EndsInRowOrHeading() =>
            Timestamps.TryParseSeconds(row[extra + timeColumn].Text) is not null
                || Suggestions.IsSame(row[^1].Text, heading[^1].Text);
    }

    /// <summary>
    /// A row reader for Grafana's CSV, which has a time column and a column per series selector; null for other
    /// headings.
    /// </summary>
    private Action<IReadOnlyList<YamlScalar>>? TryCreateSeriesReader(IReadOnlyList<YamlScalar> names)
    {
        int timeColumn = FindColumn(names, HeaderList.FieldNames[(int)HeaderField.Time]);
        SortedDictionary<string, string>?[] labels = [.. names.Select(name => MetricText.ParseSelector(name.Text))];
        if (timeColumn < 0 || Array.TrueForAll(labels, columnLabels => columnLabels is null)) return null;
        MetricSeries?[] series =
            [.. labels.Select(columnLabels => columnLabels is null ? null : metrics.SeriesOf(file.Name, columnLabels))];
        foreach (YamlScalar name in names.Where((_, i) => i != timeColumn && labels[i] is null))
            use.Ignore(IgnoredAs.OtherMetric, file.Name, $"{name.At}: column {name.Found} names no metric");
        return row =>
        {
            try
            {
                double seconds =
                    Timestamps.ParseSeconds(Cell(row, timeColumn) ?? throw row[0].At.Error("this line has no time"));
                for (int i = 0; i < Math.Min(row.Count, series.Length); i++)
                {
                    // The time column, and each column that names no metric, has no series.
                    if (series[i] is null || NumberIn(row[i]) is not { } value) continue;
                    metrics.CountSample(file.Name);
                    series[i]!.Add(seconds, value);
                }

                goodRows++;
            }
            catch (ScenarioException error) when (error.At is not null)
            {
                RecordDamage(error);
            }
        };
    }

    private static double? NumberIn(YamlScalar cell)
    {
        if (cell.Text is "" or "null" or "undefined" or "NaN") return null;
        string? number = Numeral.Normalize(cell.Text, DecimalSign.Point);
        if (double.TryParse(number, CultureInfo.InvariantCulture, out double value)) return value;
        throw cell.At.Error($"{cell.Found} is not a number; in Grafana, turn off 'Formatted data' before the "
            + "download, or save the result of Prometheus' query_range");
    }

    private Action<IReadOnlyList<YamlScalar>>? TryCreatePingReader(
        IReadOnlyList<YamlScalar> names, IEnumerable<IReadOnlyList<YamlScalar>> below)
    {
        if (PingColumn.Find(names, below) is not { } column) return null;
        string source = column.HasDocumentedName ? file.Name : $"{file.Name}, column {Quoted(column.Name)}";
        int[] pathColumns = FindPathColumns(names);
        string[] unused = [.. names.Where((name, i) => !column.Covers(i) && !pathColumns.Contains(i))
            .Where(name => name.Text.Length > 0).Select(Quoted)];
        if (unused.Length > 0)
            use.Ignore(IgnoredAs.NotNeeded, file.Name, $"{file.Name}: {(unused.Length == 1 ? "column" : "columns")} "
                + $"{Words.List(unused)}; a column that tells paths apart must be named source, host or peer");
        return row =>
        {
            if (Cell(row, column.Index) is not { Text.Length: > 0 } cell) return;
            double? time;
            try
            {
                RttTable.RejectWider(row, names.Count, firstSuspect: column.Index + 1);
                time = column.Read(cell);
            }
            catch (ScenarioException error)
            {
                RecordDamage(error);
                return;
            }

            if (time is null)
            {
                use.Ignore(IgnoredAs.NoReplies, file.Name, $"{cell.At}: {cell.Found} is not a round-trip time");
                return;
            }

            pings.Add(source, string.Join(" to ", pathColumns.Select(end => Cell(row, end)?.Text)), time.Value);
            goodRows++;
        };
    }

    internal static int[] FindPathColumns(IReadOnlyList<YamlScalar> names) =>
        [.. PathColumnNames.Select(end => FindColumn(names, end)).Where(end => end >= 0)];

    internal static string Quoted(YamlScalar name) => $"'{DataUse.Excerpt(name.Text)}'";

    /// <summary>
    /// Whether the last row is shorter than the previous one, and so may be truncated. A truncated number would still
    /// parse.
    /// </summary>
    private bool IsShort(IReadOnlyList<YamlScalar> row) => previousRow.Count > 0
        && (row.Count < previousRow.Count || (!row[^1].IsQuoted && row[^1].Text.Length < previousRow[^1].Text.Length));

    private void IgnoreCut(int line) => use.Ignore(IgnoredAs.CutOff, file.Name,
        $"{new SourcePosition(file.Name, line, 1)}: the file ends within this line");

    private void RecordDamage(ScenarioException error)
    {
        firstDamage ??= error;
        if (++damagedRows > ToleratedDamagedRows + goodRows / 100) throw firstDamage;
        use.Ignore(IgnoredAs.DamagedRow, file.Name, error.Message);
    }

    /// <summary>The index of the column with one of the names, or -1.</summary>
    internal static int FindColumn(IReadOnlyList<YamlScalar> header, string[] names) => names
        .Select(name => header.TakeWhile(cell => !Suggestions.IsSame(name, cell.Text)).Count())
        .FirstOrDefault(column => column < header.Count, -1);

    private static YamlScalar? Cell(IReadOnlyList<YamlScalar> row, int column) =>
        column >= 0 && column < row.Count ? row[column] : null;
}

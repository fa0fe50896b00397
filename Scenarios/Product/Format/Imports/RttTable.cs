using System.Text.RegularExpressions;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Parses round-trip times as cloud tools, scripts and spreadsheets export them: a matrix with any corner cell, or one
/// region pair per row.
/// </summary>
/// <remarks>A file may contain several matrices, or one wide matrix cut into groups of columns, with titles, notes, and
/// differently ordered rows and columns. All forms are reduced to pairs and merged into one matrix. Pairs may be
/// missing: planning checks those that have nodes. <see cref="RttPairs"/> and <see cref="RttPairRows"/> find the
/// columns of a table of pairs.</remarks>
internal sealed class RttTable
{
    private const int MaxRegions = 1_000;
    private const long NanosecondsPerMillisecond = 1_000_000;
    private const long MaxRttNanoseconds = 1_000_000 * NanosecondsPerMillisecond;
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>Matches a corner cell such as <c>to\from</c>, which says that the columns are the sources.</summary>
    private static readonly Regex TransposedCorner = new(@"^\W*(to|dest\w*|dst|target)\W+(from|source|src)\b", AnyCase);

    /// <summary>Labels of summary rows and columns.</summary>
    private static readonly Regex Summary =
        new(@"^(average|avg|mean|median|total|sum|min|max|minimum|maximum|stdev|mittelwert|durchschnitt)\b", AnyCase);

    private static readonly Regex NoValue = new(@"^([-–—x*?\\/.]*|#?n/?a|nan|null|none|self|same|local)\z", AnyCase);
    private static readonly Regex NumberWithUnit = new(@"^([-+0-9.,'_ ]+(?:[eE][-+]?[0-9]+)?) *([a-zµμ]*)\z", AnyCase);

    /// <summary>Finds a unit in a title or heading, as in "rtt_ms" or "latency (s)".</summary>
    private static readonly Regex Unit = new(
        @"[(\[_](?<unit>ms|s|µs|μs)[)\]]?\z"
        + @"|(?<![a-z])(?<unit>ms\z|milliseconds?|millis|seconds|microseconds)(?![a-z])"
        // 'us' means microseconds only after these words; elsewhere it is the country.
        + @"|(rtt|latency|ping|delay|time|way|owd|median|avg|average|mean|p_?[0-9]+)[ _-]*"
        + @"[(\[]?(?<unit>us|usec)[)\]]?\z",
        AnyCase);

    private readonly InputFile file;
    private readonly TableText sheet;
    private readonly DecimalSign decimalSign;
    private readonly long defaultUnitNanoseconds;
    private readonly bool isOneWay;
    private readonly List<string> notes = [];
    private readonly List<YamlScalar> regions = [];
    private readonly Dictionary<string, int> regionIndices = [];
    private readonly Dictionary<(int From, int To), List<long>> times = [];

    public RttTable(InputFile file)
    {
        this.file = file;
        sheet = TableText.Read(file);
        decimalSign = TableText.DecimalSeparatorIn(sheet.Rows.SelectMany(row => row));
        // Default to a decimal point unless semicolons separate the cells.
        if (decimalSign == DecimalSign.Unknown && sheet.Separator is not ";") decimalSign = DecimalSign.Point;
        string[] words = [.. sheet.Rows.Take(3).SelectMany(row => row).Select(cell => cell.Text)];
        defaultUnitNanoseconds = words.Select(UnitIn).FirstOrDefault(scale => scale > 0, NanosecondsPerMillisecond);
        isOneWay = words.Any(word => Regex.IsMatch(word, "(?<![a-z])(one[ _-]?way|owd)(?![a-z])", AnyCase));
        string unitName = defaultUnitNanoseconds > NanosecondsPerMillisecond ? "seconds" : "microseconds";
        if (defaultUnitNanoseconds != NanosecondsPerMillisecond)
            notes.Add($"{file.Name}: times are read as {unitName}, as its header says");
        if (isOneWay) notes.Add(
            $"{file.Name}: its header says that times are one-way, so they are doubled to round trips");
    }

    /// <summary>The labels of the rows of times in all of the file's tables.</summary>
    private HashSet<string> Sources => field ??= [.. sheet.Rows.Where(HasTimes).Select(row => KeyOf(row[0]))];

    /// <summary>The headings of the columns in all of the file's tables.</summary>
    private HashSet<string> Destinations =>
        field ??= [.. sheet.Rows.Where(row => !HasTimes(row)).SelectMany(row => row.Skip(1)).Select(KeyOf)];

    /// <summary>Reads all tables of the file, and returns their one-way delays. A missing direction takes the time of
    /// the opposite one.</summary>
    public RttMatrix ReadMatrixOfFile()
    {
        ReadTables();
        if (regions.Count == 0)
            throw sheet.Rows[0][0].At.Error("the header is missing; the first line must have the regions, as in "
                + "'from\\to_rtt_ms,frankfurt,tokyo', or be 'from,to,ms' with a pair in each line below");
        List<IReadOnlyList<long>> rows = [];
        (int mirroredCount, int assumedCount, long longest) = (0, 0, 0);
        for (int from = 0; from < regions.Count; from++)
        {
            long[] oneWayDelays = new long[regions.Count];
            for (int to = 0; to < regions.Count; to++)
            {
                long? measured = MedianTime(from, to);
                long? time = measured ?? (from == to ? NanosecondsPerMillisecond : MedianTime(to, from));
                if (measured is null && from == to) assumedCount++;
                else if (measured is null && time is not null) mirroredCount++;
                if (from != to) longest = Math.Max(longest, time ?? 0);
                oneWayDelays[to] = time / 2 ?? NetworkSpec.Unmeasured;
            }

            rows.Add(oneWayDelays);
        }

        int repeatedCount = times.Values.Count(pairTimes => pairTimes.Distinct().Count() > 1);
        if (repeatedCount > 0)
            notes.Add(FormattableString.Invariant($"{file.Name}: {repeatedCount} of its region pairs have ")
            + "several times; the median is used (of two, the greater)");
        if (mirroredCount > 0)
            notes.Add(FormattableString.Invariant($"{file.Name}: {mirroredCount} of its times are given in ")
            + "one direction only, and are used for both");
        if (assumedCount > 0)
            notes.Add(FormattableString.Invariant($"{file.Name}: {assumedCount} of its regions have no ")
            + "intra-region time; 1 ms is assumed");
        if (times.Keys.Any(pair => pair.From != pair.To) && longest < NanosecondsPerMillisecond) notes.Add(
            $"{file.Name}: all times between regions are below 1 ms; if they are in seconds, append 's' to them");
        return new RttMatrix(file.Name, [.. regions.Select(region => region.Text)], rows, notes)
        {
            RegionPositions = [.. regions.Select(region => region.At)],
        };
    }

    /// <summary>The median time listed for a pair of regions; null if there is none.</summary>
    private long? MedianTime(int from, int to)
    {
        if (!times.TryGetValue((from, to), out List<long>? pairTimes)) return null;
        pairTimes.Sort();
        return pairTimes[pairTimes.Count / 2];
    }

    private void ReadTables()
    {
        if (RttPairRows.Find(sheet.Rows) is { } onlyTable)
        {
            ReadPairs(onlyTable);
            return;
        }

        int row = 0;
        while (row < sheet.Rows.Count)
        {
            if (RttPairs.FindByHeadings(sheet.Rows, row) is { } pairs) row = ReadPairs(pairs);
            else row = TryReadMatrix(row) ?? row + 1;
        }
    }

    /// <summary>Reads one table of region pairs and returns the next unread row.</summary>
    private int ReadPairs(RttPairs table)
    {
        (int header, int from, int to, int timeColumn) = table;
        IReadOnlyList<YamlScalar>? headings = header < 0 ? null : sheet.Rows[header];
        long columnUnit = headings is null ? 0 : UnitIn(headings[timeColumn].Text);
        long scale = columnUnit > 0 ? columnUnit : defaultUnitNanoseconds;
        if (headings is not null) NoteChoice(headings[timeColumn], sheet.Rows.ElementAtOrDefault(header + 1) ?? []);
        int row = header + 1;
        for (; row < sheet.Rows.Count; row++)
        {
            IReadOnlyList<YamlScalar> cells = sheet.Rows[row];
            if (cells.Count <= Math.Max(from, to)) continue;
            if (RttPairs.NamesBothEnds(cells)) break;
            bool lacksRegion = cells[from].Text.Length == 0 || cells[to].Text.Length == 0;
            if (lacksRegion && Summary.IsMatch(cells[0].Text)) continue; // A row such as 'average,,42'.
            if (headings is not null) RejectWider(cells, headings.Count);
            if (timeColumn >= cells.Count || RepeatsHeader(cells)) continue;
            if (ParseNanoseconds(cells[timeColumn], scale) is { } time)
                Add(RegisterRegion(cells[from]), RegisterRegion(cells[to]), time);
        }

        return row;

        // Concatenated files repeat their header.
        bool RepeatsHeader(IReadOnlyList<YamlScalar> cells) =>
            headings is not null && cells.Select(cell => cell.Text).SequenceEqual(headings.Select(name => name.Text));
    }

    /// <summary>Notes which column is read if rows have several numbers, since the heading may be misjudged.</summary>
    private void NoteChoice(YamlScalar heading, IReadOnlyList<YamlScalar> firstPair)
    {
        string note = $"{file.Name}: its rows have several numbers; the times are read from '{heading.Text}'";
        if (firstPair.Count(IsNumber) > 1 && !notes.Contains(note)) notes.Add(note);
    }

    /// <summary>
    /// Reads the matrix that has this row as its header. Returns null if the row is no header: none of the next rows is
    /// labelled with one of its names, and it does not continue the columns of a larger matrix.
    /// </summary>
    /// <returns>The next unread row.</returns>
    private int? TryReadMatrix(int header)
    {
        IReadOnlyList<YamlScalar> headings = sheet.Rows[header];
        if (headings.Count < 2 || headings.All(name => name.Text.Length == 0 || IsNumber(name))) return null;
        HashSet<string> columns = [.. headings.Select(KeyOf)];
        for (int labelColumn = 0; labelColumn < headings.Count; labelColumn++)
        {
            if (sheet.Rows.Skip(header + 1).Take(3).Any(row => IsLabelledWithHeading(row, labelColumn)))
                return ReadMatrix(header, labelColumn, columns);
        }

        bool continuesLargerMatrix = headings.Skip(1)
            .Any(name => Sources.Contains(KeyOf(name)) && !Summary.IsMatch(name.Text))
            && sheet.Rows.ElementAtOrDefault(header + 1) is { } next && HasTimes(next) && !HasTimes(headings);
        return continuesLargerMatrix ? ReadMatrix(header, labelColumn: 0, columns) : null;

        bool IsLabelledWithHeading(IReadOnlyList<YamlScalar> row, int labelColumn) => row.Count > labelColumn
            && row[labelColumn].Text.Length > 0 && columns.Contains(KeyOf(row[labelColumn]))
            && KeyOf(row[labelColumn]) != KeyOf(headings[labelColumn]);
    }

    /// <summary>Whether a row is a label followed only by numbers or placeholders.</summary>
    private static bool HasTimes(IReadOnlyList<YamlScalar> row) =>
        row is [{ Text.Length: > 0 } label, _, ..] && !IsNumber(label)
        && row.Skip(1).All(cell => IsNumber(cell) || IsPlaceholder(cell));

    /// <summary>Reads one matrix and returns the next unread row.</summary>
    /// <param name="header">The row of the header.</param>
    /// <param name="labelColumn">The column with the names of rows.</param>
    /// <param name="columns">The names in the header.</param>
    private int ReadMatrix(int header, int labelColumn, HashSet<string> columns)
    {
        IReadOnlyList<YamlScalar> headings = sheet.Rows[header];
        int end = header + 1;
        while (end < sheet.Rows.Count && !IsHeader(sheet.Rows[end], labelColumn) && !RepeatsCorner(sheet.Rows[end]))
            end++;
        IReadOnlyList<YamlScalar>[] rows =
        [
            .. sheet.Rows.Skip(header + 1).Take(end - header - 1).Where(row => row.Count > labelColumn
                && (columns.Contains(KeyOf(row[labelColumn])) || BelongsToOtherGroup(row)
                    || !IsRemark(row, headings.Count))),
        ];
        HashSet<string> rowLabels = [.. rows.Select(row => KeyOf(row[labelColumn]))];
        // If the label column is not first, the columns were rearranged, so number the regions in row order.
        if (labelColumn > 0 && rowLabels.Contains(KeyOf(headings[0])))
            Array.ForEach(rows, row => RegisterRegion(row[labelColumn]));
        int[] regionOfColumn = [.. headings.Select(_ => -1)];
        HashSet<int> seen = [];
        for (int i = 0; i < headings.Count; i++)
        {
            // Skip row numbers left of the labels, and text-only columns.
            bool isRegion = rowLabels.Contains(KeyOf(headings[i])) || (i > labelColumn && headings[i].Text.Length > 0
                && !Summary.IsMatch(headings[i].Text) && rows.Any(row => row.Count > i && IsNumber(row[i])));
            if (i == labelColumn || !isRegion) continue;
            regionOfColumn[i] = RegisterRegion(headings[i]);
            if (!seen.Add(regionOfColumn[i]))
                throw headings[i].At.Error($"region '{headings[i].Text}' is listed twice");
        }

        seen.Clear();
        bool isTransposed = TransposedCorner.IsMatch(headings[labelColumn].Text);
        foreach (IReadOnlyList<YamlScalar> row in rows)
        {
            RejectWider(row, headings.Count);
            int from = RegisterRegion(row[labelColumn]);
            if (!seen.Add(from)) throw row[labelColumn].At.Error($"region '{row[labelColumn].Text}' is listed twice");
            for (int i = 0; i < Math.Min(row.Count, headings.Count); i++)
            {
                // Text on the diagonal means no measurement.
                if (regionOfColumn[i] < 0 || (from == regionOfColumn[i] && !row[i].Text.Any(char.IsDigit))) continue;
                if (ParseNanoseconds(row[i], defaultUnitNanoseconds) is not { } time) continue;
                if (isTransposed) Add(regionOfColumn[i], from, time);
                else Add(from, regionOfColumn[i], time);
            }
        }

        return end;

        // Finds the header of a last group with a single column, which IsHeader misses.
        bool RepeatsCorner(IReadOnlyList<YamlScalar> row) => labelColumn == 0 && row is [var corner, var only]
            && KeyOf(corner) == KeyOf(headings[0]) && Sources.Contains(KeyOf(only));

        bool BelongsToOtherGroup(IReadOnlyList<YamlScalar> row) =>
            labelColumn == 0 && HasTimes(row) && Destinations.Contains(KeyOf(row[0])) && !Summary.IsMatch(row[0].Text);
    }

    public static string KeyOf(YamlScalar name) => NameIndex.KeyOf(name.Text);

    public static bool IsNumber(YamlScalar cell) =>
        Numeral.IsPlain(cell.Text) || NumberWithUnit.IsMatch(Keyboard.Normalize(cell.Text));

    /// <summary>Whether a cell is empty, or says that nothing was measured.</summary>
    public static bool IsPlaceholder(YamlScalar cell) => NoValue.IsMatch(cell.Text);

    /// <summary>Refuses a row that unquoted decimal commas may have widened.</summary>
    /// <param name="firstSuspect">The first cell that could hold such decimals; null for the first extra one.</param>
    internal static void RejectWider(IReadOnlyList<YamlScalar> row, int width, int? firstSuspect = null)
    {
        if (row.Count > width && row.Skip(firstSuspect ?? width).Any(IsNumber))
            throw row[0].At.Error(FormattableString.Invariant(
                $"this line has {row.Count} cells, but the header has {width}; write decimal commas in quotes"));
    }

    /// <summary>Whether a row without a matching column is a summary or note rather than a region.</summary>
    private static bool IsRemark(IReadOnlyList<YamlScalar> row, int width) =>
        row.Count(cell => cell.Text.Length > 0) < width || Summary.IsMatch(row[0].Text);

    /// <summary>Whether a row starts another table: it has names and no numbers.</summary>
    private static bool IsHeader(IReadOnlyList<YamlScalar> row, int labelColumn) => row.Count > 2
        && row.Where((_, i) => i != labelColumn).All(cell => !IsNumber(cell) && !IsPlaceholder(cell));

    /// <summary>The index of a region, which is added if it is new.</summary>
    private int RegisterRegion(YamlScalar name)
    {
        string key = KeyOf(name);
        if (regionIndices.TryGetValue(key, out int index)) return index;
        if (name.Text.Length == 0) throw name.At.Error("a region has no name");
        Scalars.Label.Read(name);
        if (regions.Count == MaxRegions)
            throw name.At.Error("this is the 1,001st region; a matrix has 1,000 at most");
        regionIndices.Add(key, regions.Count);
        regions.Add(name);
        return regions.Count - 1;
    }

    private void Add(int from, int to, long time)
    {
        if (!times.TryGetValue((from, to), out List<long>? pairTimes)) times.Add((from, to), pairTimes = []);
        pairTimes.Add(isOneWay ? 2 * time : time);
    }

    /// <summary>Parses a cell's time; null for a placeholder such as "n/a".</summary>
    private long? ParseNanoseconds(YamlScalar cell, long defaultUnit)
    {
        (string number, long scale) = (cell.Text, defaultUnit);
        if (!Numeral.IsPlain(number))
        {
            if (NoValue.IsMatch(number)) return null;
            if (NumberWithUnit.Match(Keyboard.Normalize(number)) is not { Success: true, Groups: var parts })
                throw cell.At.Error($"'{cell.Text}' is not a number; write for instance 0.25");
            number = parts[1].Value.Trim();
            if (parts[2].Length > 0) scale = NanosecondsPer(parts[2].Value);
            if (scale == 0) throw cell.At.Error($"'{parts[2]}' is not a unit for round-trip times; write ms");
        }

        try
        {
            long time = Quantity.ParseScaled(number, scale, decimalSign);
            return time <= MaxRttNanoseconds ? time
                : throw new FormatException($"{cell.Text} is out of range; at most 1000 s");
        }
        catch (FormatException e)
        {
            throw cell.At.Error(e.Message);
        }
    }

    /// <summary>The unit that a title or a header names, in nanoseconds; 0 for none.</summary>
    private static long UnitIn(string title) => NanosecondsPer(Unit.Match(title).Groups["unit"].Value);

    private static long NanosecondsPer(string name) => name.ToLowerInvariant() switch
    {
        "ms" or "msec" or "millis" or "millisecond" or "milliseconds" => NanosecondsPerMillisecond,
        "s" or "sec" or "second" or "seconds" => 1_000 * NanosecondsPerMillisecond,
        "us" or "µs" or "μs" or "usec" or "microsecond" or "microseconds" => NanosecondsPerMillisecond / 1_000,
        _ => 0,
    };
}

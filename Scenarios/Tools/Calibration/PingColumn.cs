using System.Text.RegularExpressions;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using Row = System.Collections.Generic.IReadOnlyList<FlowSim.Scenarios.Reading.YamlScalar>;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The column of a table that has the round-trip times of pings, in milliseconds.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="Sign">The decimal separator of its numbers.</param>
internal sealed record PingColumn(int Index, YamlScalar Name, DecimalSign Sign)
{
    /// <summary>Larger numbers of milliseconds are timestamps or marks of a lost ping, such as 65535.</summary>
    private const double MaxRoundTripMs = 60_000;

    /// <summary>No path is usually this slow, even by satellite, so such a column has a smaller unit.</summary>
    private const double MaxMedianMs = 5_000;

    /// <summary>A mark of a lost ping that is below <see cref="MaxRoundTripMs"/>.</summary>
    private const double LostMark = 9_999;

    /// <summary>So many pings are in ascending order by a chance of one in 3.6 million.</summary>
    private const int MinValuesForTrend = 10;

    private static readonly string[] DocumentedNames = ["rtt", "rtt ms"];

    /// <summary>Matches the unit of a cell. Go's durations change theirs with the value: 850µs, 72ms, 1.2s.</summary>
    private static readonly Regex TrailingUnit = new(@" ?(?<unit>[mnuµμ]?s)(ecs?)?\z");

    /// <summary>Matches a cell that is only a unit of time other than milliseconds, such as <c>[µs]</c>.</summary>
    private static readonly Regex OtherUnit = new(@"\A\W*([nuµμ]|micro|nano)?s(ec(ond)?s?)?\W*\z");

    /// <summary>Matches the unit as a word of a heading: <c>latency(ms)</c>, <c>avg_ms</c>, <c>delayMs</c>.</summary>
    private static readonly Regex InMilliseconds = new(
        @"(?:(?<![\p{L}0-9])|(?<=\p{Ll})(?=M))(?i:ms|мс|msecs?|millis|millise[ck]\p{L}*)(?!\p{L})");

    /// <summary>Matches a heading that may mean a round-trip time, in whatever unit.</summary>
    private static readonly Regex RoundTripWord = new(
        @"(?<!\p{L})(rtt|ping(?!\p{L})|laten|delay|round.?trip|response.?time)", RegexOptions.IgnoreCase);

    /// <summary>Whether its heading is <c>rtt</c>. Any other heading does not prove that these are pings.</summary>
    public bool HasDocumentedName => DocumentedNames.Any(name => Suggestions.IsSame(name, Name.Text));

    /// <summary>How many cells of the heading row its name has.</summary>
    private int NameCells { get; init; } = 1;

    private string QuotedName => TableData.Quoted(Name);

    /// <summary>Finds the column named <c>rtt</c>, or else the only one that could have pings.</summary>
    /// <param name="below">The first rows below the heading.</param>
    /// <returns>Null if the row is not a heading of pings.</returns>
    /// <exception cref="ScenarioException">It may be one, but the column or its unit is unclear.</exception>
    public static PingColumn? Find(Row names, IEnumerable<Row> below)
    {
        // The units may have their own row below the names.
        Row? units = below.FirstOrDefault() is { } next && IsRowOfUnits(next) ? next : null;
        // A title may name the unit too, but another heading separates it from the numbers.
        Row[] data = [.. below.Skip(units is null ? 0 : 1).TakeWhile(row => !IsHeading(row))];
        PingColumn[] columns = ListColumns(names, data);
        if (Array.Find(columns, column => column.HasDocumentedName) is { } named) return named.WithUnitChecked(data);
        if (HasHeight(names)) return null;

        PingColumn[] possible = [.. columns.Where(column =>
            (IsInMilliseconds(column) || RoundTripWord.IsMatch(column.Name.Text))
            && column.ValuesIn(data).Any(time => time is > 0 and < MaxRoundTripMs))];
        return possible.Where(column => !column.IsSettingOrCounter([.. column.ValuesIn(data)])).ToArray() switch
        {
            [] when possible is [] => null,
            [] => throw Unclear(possible[0], $"the values of column {possible[0].QuotedName} never fall, like those "
                + "of a setting or a counter"),
            [var only] when IsInMilliseconds(only) => only.WithUnitChecked(data),
            [var only] => throw only.Name.At.Error($"column {only.QuotedName} is not marked as milliseconds; fit "
                + "needs a table of pings with a heading such as 'rtt (ms)'"),
            var several => throw Unclear(several[0],
                $"columns {Words.List([.. several.Select(column => column.QuotedName)])} could each have the pings"),
        };

        bool IsInMilliseconds(PingColumn column) => Suggestions.IsSame("ping", column.Name.Text)
            || HasUnit(column.Name) || (units?.ElementAtOrDefault(column.Index) is { } unit && HasUnit(unit));
    }

    /// <summary>Whether a cell of the heading row belongs to its name.</summary>
    public bool Covers(int cell) => cell >= Index && cell < Index + NameCells;

    /// <summary>A cell's round-trip time; null if it has none, as for a lost ping.</summary>
    /// <exception cref="ScenarioException">Its separator may mark decimals or thousands.</exception>
    public double? Read(YamlScalar cell)
    {
        try
        {
            return Parse(cell, Sign) is { } time && !IsLost(time) ? time : null;
        }
        catch (FormatException ambiguity)
        {
            throw cell.At.Error(ambiguity.Message);
        }
    }

    /// <summary>Tools write 0, a negative number or a very large one for a lost ping.</summary>
    private static bool IsLost(double time) => time is <= 0 or LostMark or >= MaxRoundTripMs;

    private static ScenarioException Unclear(PingColumn column, string problem) =>
        column.Name.At.Error($"{problem}; rename the column with each ping's round-trip time in milliseconds to 'rtt'");

    /// <summary>This column, unless the row below its name or the size of its values shows another unit.</summary>
    private PingColumn WithUnitChecked(Row[] data)
    {
        const string Advice = "convert its times to milliseconds";
        if (CellsIn(data, Index).FirstOrDefault() is { } unit && OtherUnit.IsMatch(unit.Text))
            throw unit.At.Error($"column {QuotedName} has the unit {unit.Found}; {Advice}");
        // A large mark of lost pings counts only once, as it may fill most rows.
        double[] times = [.. ValuesIn(data).Where(time => time > 0).Distinct().Order()];
        if (times.Length < 2 || times[(times.Length - 1) / 2] is not (> MaxMedianMs and var median)) return this;
        throw Name.At.Error(FormattableString.Invariant($"column {QuotedName} has values around {median:N0}, ")
            + $"too large for pings in milliseconds; if they are in microseconds or nanoseconds, {Advice}");
    }

    /// <summary>The values that choose the column. An ambiguous separator counts as decimal here.</summary>
    private IEnumerable<double> ValuesIn(Row[] data) => CellsIn(data, Index)
        .Select(cell => Parse(cell, Sign is DecimalSign.Unknown ? SignIfDecimal(cell) : Sign)).OfType<double>();

    /// <summary>A cell's number, converted to milliseconds if it has a unit.</summary>
    private static double? Parse(YamlScalar cell, DecimalSign sign)
    {
        Match unit = TrailingUnit.Match(cell.Text);
        if (!double.TryParse(Numeral.Normalize(cell.Text[..^unit.Length], sign), NumberStyles.Float,
            CultureInfo.InvariantCulture, out double time) || !double.IsFinite(time) || time < 0) return null;
        return unit.Groups["unit"].Value switch
        {
            "" or "ms" => time,
            "s" => time * 1e3,
            "ns" => time / 1e6,
            _ => time / 1e3,
        };
    }

    /// <summary>The decimal separator of a column. Pings often have three decimals, which look like thousands. They are
    /// taken for decimals if most values have them.</summary>
    private static DecimalSign SignOf(YamlScalar[] cells)
    {
        if (TableText.DecimalSeparatorIn(cells) is var revealed and not DecimalSign.Unknown) return revealed;
        // The marks of lost pings usually have no decimals.
        YamlScalar[] numbers = [.. cells.Where(cell => Parse(cell, SignIfDecimal(cell)) is { } time && !IsLost(time))];
        YamlScalar[] separated = [.. numbers.Where(cell => cell.Text.AsSpan().ContainsAny('.', ','))];
        return separated.Length > 0.9 * numbers.Length ? SignIfDecimal(separated[0]) : DecimalSign.Unknown;
    }

    private static DecimalSign SignIfDecimal(YamlScalar cell) =>
        cell.Text.Contains(',') ? DecimalSign.Comma : DecimalSign.Point;

    private static bool IsNumber(YamlScalar cell) => Parse(cell, SignIfDecimal(cell)) is not null;

    /// <summary>Whether the values never fall. Under a heading such as "latency" they may be sorted pings, so there
    /// they must also rise in equal steps.</summary>
    private bool IsSettingOrCounter(double[] values)
    {
        if (values.Length < MinValuesForTrend) return false;
        double[] steps = [.. values.Zip(values.Skip(1), (value, next) => next - value).Distinct()];
        return steps.All(step => step >= 0) && (steps is [_] || !RoundTripWord.IsMatch(Name.Text));
    }

    private static IEnumerable<YamlScalar> CellsIn(Row[] data, int column) =>
        data.Where(row => column < row.Count).Select(row => row[column]);

    private static PingColumn[] ListColumns(Row names, Row[] data)
    {
        PingColumn[] columns =
            [.. names.Select((name, index) => new PingColumn(index, name, SignOf([.. CellsIn(data, index)])))];
        // A stray word before a number shifts that row's cells, so a few numbers do not make a column.
        int last = Array.FindLastIndex(columns, column => column.ValuesIn(data).Count() > data.Length / 20);
        if (last < 0 || last == names.Count - 1 || !Suggestions.IsSame("ms", names[^1].Text)) return columns;
        // The unit has no numbers below it, so the separator has split a heading such as "Latency, ms".
        YamlScalar whole = names[last] with { Text = string.Join(' ', names.Skip(last).Select(name => name.Text)) };
        return [.. columns[..last], columns[last] with { Name = whole, NameCells = names.Count - last }];
    }

    private static bool IsHeading(Row row) => HasHeight(row)
        || (!row.Any(IsNumber) && row.Any(cell => HasUnit(cell) || Suggestions.IsSame("rtt", cell.Text)
            || Suggestions.IsSame("ping", cell.Text) || Suggestions.IsSame("latency", cell.Text)));

    private static bool IsRowOfUnits(Row row) =>
        row.Any(cell => Suggestions.IsSame("ms", cell.Text)) && TableData.FindPathColumns(row) is [];

    private static bool HasUnit(YamlScalar cell) => InMilliseconds.IsMatch(cell.Text) && !IsNumber(cell);

    /// <summary>Whether a row heads a table of blocks, whose intervals may be in milliseconds too.</summary>
    private static bool HasHeight(Row row) =>
        TableData.FindColumn(row, HeaderList.FieldNames[(int)HeaderField.Height]) >= 0;
}

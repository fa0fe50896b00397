using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The layout of a table of round-trip times (RTT) with one pair of regions per row, such as <c>from,to,ms</c>.
/// </summary>
/// <param name="Header">The row of the headings; -1 if the table has none.</param>
/// <param name="From">The column of the source.</param>
/// <param name="To">The column of the destination.</param>
/// <param name="Time">The column of the round-trip time.</param>
internal sealed record RttPairs(int Header, int From, int To, int Time)
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const string PlaceSuffix = @"([ _-]?(region|city|location|name|zone|id))?\z";
    private const string SpreadWords = @"p_?[0-9]|min|max|dev|loss|th\b";
    private const string CountWords = @"count(?![a-z])|cnt|samples|pings\z|stamp";
    private const string DurationWords = "rtt|latency|ping|delay|ms|milli|sec", TimingWords = DurationWords + "|time";

    private static readonly Regex Source =
        new($"^((from|source|src|origin|sending|sender)({PlaceSuffix})|region\\z)", AnyCase);
    private static readonly Regex Destination =
        new($"^(to|dest|destination|dst|target|receiving|receiver|regionto){PlaceSuffix}", AnyCase);

    /// <summary>Patterns for the heading of the column with the typical RTT, in order of preference: a median, a mean,
    /// any duration that is no spread or count, and last a "time", which may also be when it was measured.</summary>
    private static readonly Regex[] Typical =
    [
        new("median|p_?50|50th", AnyCase), new("avg|average|mean", AnyCase),
        new($"^(?!.*({SpreadWords}|{CountWords})).*({DurationWords})", AnyCase),
        new($"^(?!.*({SpreadWords}|{CountWords})).*time", AnyCase),
    ];

    /// <summary>The heading of a standard deviation or a count, whatever other words it has.</summary>
    private static readonly Regex DeviationOrCount = new(
        @"(?<![a-z])std|std(?![a-z])|^(n|num|number)[ _-]|(^|[ _-])(n|num|count|cnt)\z|(sent|received|lost)\z",
        AnyCase);

    /// <summary>The heading of another quantity that tools report beside the RTT.</summary>
    private static readonly Regex OtherQuantity = new(
        "jitter|(?<![a-z])(loss|hops?|km|miles|[kmg]bps|[kmg]bits?)(?![a-z])|timeout|uptime|throughput|bandwidth",
        AnyCase);

    /// <summary>A heading that names the RTT and then remarks on it, as in "rtt_ms (timeout 2000)".</summary>
    private static readonly Regex RttWithRemark = new(
        @"(rtt|latency|ping|delay|round[ _-]?trip|^ms).*([(\[,]|(?<![a-z])(with|without|incl|excl|no)(?![a-z]))",
        AnyCase);

    /// <summary>A heading such as "pings", which means times only if no other does.</summary>
    private static readonly Regex Doubtful = new($"^(?!.*({SpreadWords})).*({TimingWords})", AnyCase);

    public static bool NamesBothEnds(IReadOnlyList<YamlScalar> row) =>
        IndexOf(row, Source) >= 0 && IndexOf(row, Destination) >= 0;

    /// <summary>The table whose header is in this row and has words such as "from" and "to"; otherwise null.</summary>
    public static RttPairs? ByHeadings(IReadOnlyList<IReadOnlyList<YamlScalar>> rows, int header)
    {
        IReadOnlyList<YamlScalar> names = rows[header];
        (int from, int to) = (IndexOf(names, Source), IndexOf(names, Destination));
        if (from < 0 || to < 0 || from == to) return null;
        int[] others = [.. WithoutOtherQuantities(Enumerable.Range(0, names.Count).Except([from, to]), names)];
        if (others.Length == 0) throw names[^1].At.Error("the header has no column of times, such as 'ms'");
        int[] withDigits = others.Any(HasDigits) ? Array.FindAll(others, HasDigits) : others;
        int time = NamedRtt(others.Where(IsNumeric), names)
            ?? BestOf(withDigits, names, [.. Typical, Doubtful])
            ?? MayBeTimes(withDigits, names).FirstOrDefault(withDigits[0]);
        return new(header, from, to, time);

        bool IsNumeric(int column) => Cells(column).Any() && Cells(column).All(RttTable.IsNumber);

        bool HasDigits(int column) => Cells(column).Any(cell => cell.Text.Any(char.IsDigit));

        IEnumerable<YamlScalar> Cells(int column) => rows.Skip(header + 1).TakeWhile(row => !NamesBothEnds(row))
            .SelectMany(row => row.Skip(column).Take(1)).Where(cell => !RttTable.IsPlaceholder(cell));
    }

    public static IEnumerable<int> WithoutOtherQuantities(IEnumerable<int> columns, IReadOnlyList<YamlScalar> names) =>
        columns.Where(column => !IsOtherQuantity(names[column].Text));

    private static bool IsOtherQuantity(string heading) =>
        OtherQuantity.Match(heading) is { Success: true } word && !RttWithRemark.IsMatch(heading[..word.Index]);

    /// <summary>The one of the numeric columns whose heading names a typical RTT; null for none.</summary>
    public static int? TypicalOf(int[] columns, IReadOnlyList<YamlScalar> names) =>
        NamedRtt(columns, names) ?? BestOf(columns, names, Typical);

    /// <summary>Whether one of two headings says that the destination comes first.</summary>
    public static bool AreReversed(YamlScalar first, YamlScalar second) =>
        Destination.IsMatch(first.Text) || Source.IsMatch(second.Text);

    private static int? NamedRtt(IEnumerable<int> columns, IReadOnlyList<YamlScalar> names) => columns
        .Where(column => names[column].Text.Equals("rtt", StringComparison.OrdinalIgnoreCase))
        .Select(int? (column) => column).FirstOrDefault();

    private static IEnumerable<int> MayBeTimes(int[] columns, IReadOnlyList<YamlScalar> names) =>
        columns.Where(column => !DeviationOrCount.IsMatch(names[column].Text));

    /// <summary>The first of the columns whose heading matches the earliest pattern; null for none.</summary>
    private static int? BestOf(int[] columns, IReadOnlyList<YamlScalar> names, Regex[] patterns)
    {
        foreach (Regex pattern in patterns)
        {
            int found = MayBeTimes(columns, names).FirstOrDefault(column => pattern.IsMatch(names[column].Text), -1);
            if (found >= 0) return found;
        }

        return null;
    }

    private static int IndexOf(IReadOnlyList<YamlScalar> names, Regex word) =>
        names.ToList().FindIndex(name => word.IsMatch(name.Text));
}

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

    private static readonly Regex SourceHeading =
        new($"^((from|source|src|origin|sending|sender)({PlaceSuffix})|region\\z)", AnyCase);
    private static readonly Regex DestinationHeading =
        new($"^(to|dest|destination|dst|target|receiving|receiver|regionto){PlaceSuffix}", AnyCase);

    /// <summary>Patterns for the heading of the column with the typical RTT, in order of preference: a median, a mean,
    /// any duration that is no spread or count, and last a "time", which may also be when it was measured.</summary>
    private static readonly Regex[] TypicalRttHeadings =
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
    private static readonly Regex DoubtfulRttHeading = new($"^(?!.*({SpreadWords})).*({TimingWords})", AnyCase);

    public static bool NamesBothEnds(IReadOnlyList<YamlScalar> row) =>
        IndexOf(row, SourceHeading) >= 0 && IndexOf(row, DestinationHeading) >= 0;

    /// <summary>The table whose header is in this row and has words such as "from" and "to"; otherwise null.</summary>
    public static RttPairs? FindByHeadings(IReadOnlyList<IReadOnlyList<YamlScalar>> rows, int header)
    {
        IReadOnlyList<YamlScalar> headings = rows[header];
        (int from, int to) = (IndexOf(headings, SourceHeading), IndexOf(headings, DestinationHeading));
        if (from < 0 || to < 0 || from == to) return null;
        int[] candidates =
            [.. WithoutOtherQuantities(Enumerable.Range(0, headings.Count).Except([from, to]), headings)];
        if (candidates.Length == 0) throw headings[^1].At.Error("the header has no column of times, such as 'ms'");
        int[] withDigits = candidates.Any(HasDigits) ? Array.FindAll(candidates, HasDigits) : candidates;
        int time = FindColumnNamedRtt(candidates.Where(IsNumeric), headings)
            ?? FindByPatterns(withDigits, headings, [.. TypicalRttHeadings, DoubtfulRttHeading])
            ?? WithoutDeviationsAndCounts(withDigits, headings).FirstOrDefault(withDigits[0]);
        return new(header, from, to, time);

        bool IsNumeric(int column) => Cells(column).Any() && Cells(column).All(RttTable.IsNumber);

        bool HasDigits(int column) => Cells(column).Any(cell => cell.Text.Any(char.IsDigit));

        IEnumerable<YamlScalar> Cells(int column) => rows.Skip(header + 1).TakeWhile(row => !NamesBothEnds(row))
            .SelectMany(row => row.Skip(column).Take(1)).Where(cell => !RttTable.IsPlaceholder(cell));
    }

    public static IEnumerable<int> WithoutOtherQuantities(IEnumerable<int> columns,
        IReadOnlyList<YamlScalar> headings) =>
        columns.Where(column => !IsOtherQuantity(headings[column].Text));

    private static bool IsOtherQuantity(string heading) =>
        OtherQuantity.Match(heading) is { Success: true } word && !RttWithRemark.IsMatch(heading[..word.Index]);

    /// <summary>The one of the numeric columns whose heading names a typical RTT; null for none.</summary>
    public static int? FindTypicalRtt(int[] columns, IReadOnlyList<YamlScalar> headings) =>
        FindColumnNamedRtt(columns, headings) ?? FindByPatterns(columns, headings, TypicalRttHeadings);

    /// <summary>Whether one of two headings says that the destination comes first.</summary>
    public static bool AreReversed(YamlScalar first, YamlScalar second) =>
        DestinationHeading.IsMatch(first.Text) || SourceHeading.IsMatch(second.Text);

    private static int? FindColumnNamedRtt(IEnumerable<int> columns, IReadOnlyList<YamlScalar> headings) => columns
        .Where(column => headings[column].Text.Equals("rtt", StringComparison.OrdinalIgnoreCase))
        .Select(int? (column) => column).FirstOrDefault();

    private static IEnumerable<int> WithoutDeviationsAndCounts(int[] columns, IReadOnlyList<YamlScalar> headings) =>
        columns.Where(column => !DeviationOrCount.IsMatch(headings[column].Text));

    /// <summary>The first of the columns whose heading matches the earliest pattern; null for none.</summary>
    private static int? FindByPatterns(int[] columns, IReadOnlyList<YamlScalar> headings, Regex[] patterns)
    {
        foreach (Regex pattern in patterns)
        {
            int found = WithoutDeviationsAndCounts(columns, headings)
                .FirstOrDefault(column => pattern.IsMatch(headings[column].Text), -1);
            if (found >= 0) return found;
        }

        return null;
    }

    private static int IndexOf(IReadOnlyList<YamlScalar> headings, Regex word) =>
        headings.ToList().FindIndex(heading => word.IsMatch(heading.Text));
}

using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>A block header from a real network.</summary>
/// <param name="Seconds">The timestamp, by the proposer's clock, from an arbitrary origin.</param>
/// <param name="View">The view; null if unknown.</param>
/// <param name="Proposer">The proposer; null if unknown.</param>
/// <param name="At">Its position in the input.</param>
internal sealed record Header(ulong Height, double Seconds, ulong? View, string? Proposer, SourcePosition At);

/// <summary>The fields of a header that are read.</summary>
internal enum HeaderField
{
    Height,
    Time,
    View,
    Proposer,
    Chain,
}

/// <summary>Collects the headers of all input files, whatever their format.</summary>
internal sealed class HeaderList
{
    /// <summary>The most headers that are read: more than a month of mainnet.</summary>
    public const int MaxHeaders = 4_000_000;

    private readonly List<List<Header>> files = [];
    private readonly Dictionary<string, string> internedProposers = [];
    private int count;

    /// <summary>The names of each <see cref="HeaderField"/> as JSON keys and columns, in order of preference.</summary>
    public static IReadOnlyList<string[]> FieldNames { get; } =
    [
        ["height", "blockheight", "block"],
        ["timestamp", "time", "timeutc", "blocktime", "blocktimestamp", "seconds", "date"],
        ["view", "blockview"], ["proposer", "proposerid", "leader"], ["network", "chain", "chainid"],
    ];

    /// <summary>The headers of each file, in the file's order.</summary>
    public IReadOnlyList<IReadOnlyList<Header>> Files => files;

    /// <summary>The headers of the file that is being read.</summary>
    public List<Header> Current => files[^1];

    /// <summary>The chain that the headers name; null if they name none.</summary>
    public string? Chain { get; private set; }

    public void BeginFile() => files.Add([]);

    /// <summary>Parses a header's fields.</summary>
    /// <exception cref="ScenarioException">One is not a number or not a time.</exception>
    public Header Parse(YamlScalar height, YamlScalar time, YamlScalar? view, YamlScalar? proposer) => new(
        ParseWholeNumber(height), Timestamps.ParseSeconds(time), view is { Text.Length: > 0 } ? ParseWholeNumber(view)
            : null,
        proposer is { Text.Length: > 0 } ? InternProposer(proposer.Text) : null, height.At);

    /// <summary>Adds a header of the current file.</summary>
    /// <exception cref="ScenarioException">It belongs to a second chain, or there are too many.</exception>
    public void Add(Header header, string? chain)
    {
        if (++count > MaxHeaders)
            throw header.At.Error(FormattableString.Invariant(
                $"more than {MaxHeaders:N0} headers; analyze a month or less at a time"));
        if (!string.IsNullOrEmpty(chain) && !IsSameChain(Chain ??= chain, chain))
            throw header.At.Error($"these blocks are from {Chain} and {chain}; keep the blocks of one network");
        Current.Add(header);
    }

    /// <summary>Whether two names are one network's, as <c>flow-mainnet</c> and <c>mainnet</c> are.</summary>
    public static bool IsSameChain(string text, string other) => WithoutPrefix(text).Equals(WithoutPrefix(other),
        StringComparison.OrdinalIgnoreCase);

    private static ReadOnlySpan<char> WithoutPrefix(string chain) =>
        chain.AsSpan(chain.StartsWith("flow-", StringComparison.OrdinalIgnoreCase) ? "flow-".Length : 0);

    /// <summary>Interns a proposer's id. A base-64 id, as in gRPC's JSON, is converted to hexadecimal.</summary>
    private string InternProposer(string text)
    {
        const int IdBytes = 32;
        if (internedProposers.TryGetValue(text, out string? known)) return known;
        Span<byte> id = stackalloc byte[IdBytes + 1];
        return internedProposers[text] =
            text.EndsWith('=') && Convert.TryFromBase64String(text, id, out int length) && length == IdBytes
                ? Convert.ToHexStringLower(id[..IdBytes])
                : text;
    }

    private static ulong ParseWholeNumber(YamlScalar cell)
    {
        // Differences and sums of heights must not overflow.
        const ulong Largest = 1UL << 53;
        if (Numeral.Normalize(cell.Text, DecimalSign.Point) is { } plain
            && ulong.TryParse(plain, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out ulong number)
            && number <= Largest)
            return number;
        throw cell.At.Error($"{cell.Found} is not a height or view; it must be a whole number");
    }
}

/// <summary>Timestamps as nodes, Go programs and spreadsheets write them: <c>2026-02-05T12:42:33.226Z</c>, or a number
/// of seconds, milliseconds, microseconds or nanoseconds.</summary>
internal static class Timestamps
{
    /// <summary>
    /// The smallest timestamp that is read as milliseconds since 1970. Larger ones may be microseconds or nanoseconds.
    /// </summary>
    private const double FirstMilliseconds = 1e11;

    /// <summary>Matches decimals after the seventh, which .NET's dates cannot hold.</summary>
    private static readonly Regex ExcessDecimals = new(@"(\.\d{7})\d+");

    /// <summary>Matches a text up to a decimal comma, if it has no point and its last digits follow the
    /// comma.</summary>
    private static readonly Regex DecimalComma = new(@"^([^.,]*\d),(?=\d+\D*$)");

    /// <summary>
    /// Matches the end of a time printed by Go: the offset, the zone's name and a monotonic clock reading.
    /// </summary>
    private static readonly Regex GoZone = new(@"( [-+]\d{4}) (?:[A-Za-z]{2,5}|[-+]\d{2,4})(?: m=[-+][0-9.]+)?\z");

    /// <summary>Matches the word UTC at the end, or before an offset.</summary>
    private static readonly Regex Utc = new(@" ?\(?UTC\)?(?=\z|[-+]\d)", RegexOptions.IgnoreCase);

    /// <summary>Parses a timestamp to seconds, from an origin that all timestamps of one format share.</summary>
    /// <exception cref="ScenarioException">It is not a timestamp.</exception>
    public static double ParseSeconds(YamlScalar written) => TryParseSeconds(written.Text) ?? throw written.At.Error(
        $"'{DataUse.Excerpt(written.Text)}' is not a time; write it as 2026-02-05T12:42:33.226Z, or as seconds");

    /// <summary>Parses a timestamp to seconds; null if the text is not a timestamp.</summary>
    public static double? TryParseSeconds(string text)
    {
        const int MaxLength = 100;
        if (text.Length > MaxLength) return null;
        if (text.Contains(',')) text = DecimalComma.Replace(text, "$1.");
        if (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number))
            return double.IsFinite(number) ? NumberToSeconds(number) : null;
        if (!text.EndsWith('Z')) text = Utc.Replace(GoZone.Replace(text, "$1"), "");
        return DateTimeOffset.TryParse(ExcessDecimals.Replace(text, "$1"), CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal, out DateTimeOffset date)
            ? (date - DateTimeOffset.UnixEpoch).TotalSeconds
            : null;
    }

    /// <summary>Converts a finite timestamp in seconds, milliseconds, microseconds or nanoseconds to seconds.</summary>
    public static double NumberToSeconds(double number)
    {
        while (Math.Abs(number) >= FirstMilliseconds) number /= 1000;
        return number;
    }
}

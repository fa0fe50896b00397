using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>Durations as Go writes them: <c>800ms</c>, <c>1h2m3.5s</c>, <c>-1.5us</c>.</summary>
/// <remarks>
/// The syntax is that of Go's time.ParseDuration, so flag values can be pasted from and to a node's command line. The
/// arithmetic is exact; digits finer than a nanosecond are truncated.
/// </remarks>
public static class GoDuration
{
    /// <summary>Go's duration syntax as a regular expression, for editors.</summary>
    public const string Pattern = @"^[+-]?(0|((\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$";

    /// <summary>The magnitude of Go's most negative duration, in nanoseconds.</summary>
    private const ulong Limit = 1UL << 63;

    private static readonly string[] Units = ["s", "m", "h", "ms", "us", "ns"];

    /// <exception cref="FormatException">The text is not a duration.</exception>
    public static SimDuration Parse(string text)
    {
        ReadOnlySpan<char> rest = text;
        bool negative = rest.StartsWith('-');
        if (rest.Length > 0 && rest[0] is '-' or '+') rest = rest[1..];
        if (rest is "0") return SimDuration.Zero;
        if (rest.IsEmpty) throw NoDuration(text);

        UInt128 total = 0;
        while (!rest.IsEmpty)
        {
            total += Component(text, ref rest);
            if (total > Limit) throw TooLong(text);
        }

        if (!negative && total == Limit) throw TooLong(text);
        return new SimDuration(unchecked(negative ? -(long)(ulong)total : (long)(ulong)total));
    }

    /// <summary>Formats a duration as Go does: <c>1h0m0s</c>, <c>1.045s</c>, <c>125ms</c>, <c>0s</c>.</summary>
    public static string Format(SimDuration duration)
    {
        if (duration.Nanoseconds == 0) return "0s";
        ulong size = unchecked(duration.Nanoseconds < 0
            ? (ulong)-duration.Nanoseconds : (ulong)duration.Nanoseconds);
        string text = size switch
        {
            < 1_000 => Fraction(size, 1) + "ns",
            < 1_000_000 => Fraction(size, 1_000) + "µs",
            < 1_000_000_000 => Fraction(size, 1_000_000) + "ms",
            _ => Long(size),
        };
        return duration.Nanoseconds < 0 ? "-" + text : text;
    }

    /// <summary>Formats a duration for a command-line flag: in whole milliseconds where that is exact.</summary>
    public static string FormatFlag(SimDuration duration) =>
        duration.Nanoseconds % SimDuration.NanosecondsPerMillisecond == 0
            ? string.Create(CultureInfo.InvariantCulture,
                $"{duration.Nanoseconds / SimDuration.NanosecondsPerMillisecond}ms")
            : Format(duration);

    /// <summary>Consumes one number with its unit, and returns it in nanoseconds.</summary>
    private static UInt128 Component(string text, ref ReadOnlySpan<char> rest)
    {
        UInt128 digits = 0;
        UInt128 scale = 1;
        int whole = Digits(text, ref rest, ref digits, ref scale, isFraction: false);
        int fraction = 0;
        if (rest.StartsWith('.'))
        {
            rest = rest[1..];
            fraction = Digits(text, ref rest, ref digits, ref scale, isFraction: true);
        }

        if (whole + fraction == 0) throw NoDuration(text);
        ulong unit = Unit(text, ref rest);
        return digits * unit / scale;
    }

    private static int Digits(
        string text, ref ReadOnlySpan<char> rest, ref UInt128 digits, ref UInt128 scale, bool isFraction)
    {
        int read = 0;
        for (; read < rest.Length && char.IsAsciiDigit(rest[read]); read++)
        {
            // Ignore decimals after the 13th: even in hours they are below a nanosecond.
            if (isFraction && read >= 13) continue;
            digits = digits * 10 + (uint)(rest[read] - '0');
            if (isFraction) scale *= 10;
            else if (digits > Limit) throw TooLong(text);
        }

        rest = rest[read..];
        return read;
    }

    private static ulong Unit(string text, ref ReadOnlySpan<char> rest)
    {
        int length = 0;
        while (length < rest.Length && rest[length] != '.' && !char.IsAsciiDigit(rest[length])) length++;
        string unit = rest[..length].ToString();
        rest = rest[length..];
        return unit switch
        {
            "ns" => 1,
            "us" or "µs" or "μs" => 1_000,
            "ms" => 1_000_000,
            "s" => 1_000_000_000,
            "m" => 60_000_000_000,
            "h" => 3_600_000_000_000,
            "" => throw NoUnit(text),
            _ => throw new FormatException($"'{unit}' in '{text}' is not a time unit; "
                + (Meant(unit) is { } meant
                    ? $"write {text.Replace(unit, meant)}"
                    : Nearest.Allowed(unit, Units))),
        };
    }

    /// <summary>Go's symbol for a unit that is spelled out or follows a space; null if unknown.</summary>
    private static string? Meant(string unit) => unit.Trim().ToLowerInvariant() switch
    {
        "ns" or "nanosecond" or "nanoseconds" => "ns",
        "us" or "microsecond" or "microseconds" => "us",
        "ms" or "msec" or "msecs" or "millis" or "millisecond" or "milliseconds" => "ms",
        "s" or "sec" or "secs" or "second" or "seconds" => "s",
        "m" or "min" or "mins" or "minute" or "minutes" => "m",
        "h" or "hr" or "hrs" or "hour" or "hours" => "h",
        _ => null,
    };

    private static string Long(ulong size)
    {
        ulong minutes = size / 60_000_000_000;
        StringBuilder text = new();
        if (minutes >= 60) text.Append(CultureInfo.InvariantCulture, $"{minutes / 60}h");
        if (minutes >= 1) text.Append(CultureInfo.InvariantCulture, $"{minutes % 60}m");
        return text.Append(Fraction(size % 60_000_000_000, 1_000_000_000)).Append('s').ToString();
    }

    private static string Fraction(ulong size, ulong unit)
    {
        string whole = (size / unit).ToString(CultureInfo.InvariantCulture);
        string digits = (unit + size % unit).ToString(CultureInfo.InvariantCulture)[1..].TrimEnd('0');
        return digits.Length == 0 ? whole : $"{whole}.{digits}";
    }

    /// <summary>The error for a last number without a unit. After another unit, it suggests the next smaller.</summary>
    internal static FormatException NoUnit(string text) => new($"'{text}' has no unit; write "
        + Regex.Match(text, @"(\p{L}+)\P{L}*\z").Groups[1].Value switch
        {
            "" => text.Contains('.') ? $"{text}s" : $"{text}ms or {text}s",
            ['w' or 'W', ..] => $"{text}d",
            ['d' or 'D', ..] => $"{text}h",
            var unit => text + Meant(unit) switch { "h" => "m", "m" => "s", "s" => "ms", "ms" => "us", _ => "ns" },
        });

    private static FormatException NoDuration(string text) =>
        new($"'{text}' is not a duration; write a number and a unit, such as 800ms or 1m30s");

    private static FormatException TooLong(string text) =>
        new($"'{text}' is too long; the longest duration is 2562047h47m16.854775807s");
}

/// <summary>Lenient duration parser: accepts Go's syntax, and <c>2.5 seconds</c>, <c>2,5s</c>, <c>1 h 30 min</c>,
/// <c>00:00:02.5</c>, <c>PT2.5S</c>.</summary>
public static class TypedDuration
{
    private static readonly Regex Go = new(GoDuration.Pattern);
    private static readonly Regex Part = new($@"\G({Numeral.Pattern}) *([A-Za-zµμ]+)(?: +and +|[, ]*)");
    private static readonly Regex Clock = new(@"^([0-9]+):([0-5][0-9])(?::([0-5][0-9](?:\.[0-9]+)?))?\z");
    private static readonly Regex Iso = new(@"^PT(?=[0-9])([0-9.]+H)?([0-9.]+M)?([0-9.]+S)?\z");

    /// <summary>Each unit as a multiple of one of Go's, with its names.</summary>
    private static readonly (string Unit, int Times, string[] Names)[] Units =
    [
        ("ns", 1, ["ns", "nanosecond", "nanoseconds"]),
        ("us", 1, ["us", "µs", "μs", "microsecond", "microseconds"]),
        ("ms", 1, ["ms", "msec", "msecs", "millis", "millisecond", "milliseconds"]),
        ("s", 1, ["s", "sec", "secs", "second", "seconds"]),
        ("m", 1, ["m", "min", "mins", "minute", "minutes"]),
        ("h", 1, ["h", "hr", "hrs", "hour", "hours"]),
        ("h", 24, ["d", "day", "days"]),
        ("h", 7 * 24, ["w", "week", "weeks"]),
    ];

    internal static IEnumerable<string> UnitNames => Units.SelectMany(unit => unit.Names);

    /// <exception cref="FormatException">The text is invalid or ambiguous.</exception>
    public static SimDuration Parse(string text)
    {
        string typed = Keyboard.Typed(text);
        if (Go.IsMatch(typed)) return GoDuration.Parse(typed);
        if (Iso.IsMatch(typed)) return GoDuration.Parse(typed[2..].ToLowerInvariant());
        if (Clock.Match(typed) is { Success: true, Groups: var clock })
            return clock[3].Success
                ? GoDuration.Parse($"{clock[1]}h{clock[2]}m{clock[3]}s")
                : throw new FormatException(
                    $"'{text}' is ambiguous: {clock[1]}h{clock[2]}m or {clock[1]}m{clock[2]}s; write one of them");
        StringBuilder parts = new(typed.StartsWith('-') ? "-" : "");
        int read = typed.Length > 0 && typed[0] is '-' or '+' ? 1 : 0;
        while (read < typed.Length && Part.Match(typed, read) is { Success: true } part)
        {
            (string unit, int times) = Unit(part.Groups[2].Value);
            string number = Numeral.Plain(part.Groups[1].Value)
                ?? throw new FormatException($"'{part.Groups[1]}' in '{text}' is not a number");
            if (DaysIn(unit) is { } days)
                throw new FormatException($"'{text}' has no fixed length; write it in days, such as " + (
                    decimal.TryParse(number, CultureInfo.InvariantCulture, out decimal count) && count < 1_000
                        ? FormattableString.Invariant($"{count * days:0.##}d")
                        : "30d"));
            if (times > 1 && number.Length < 10)
            {
                decimal many = decimal.Parse(number, NumberStyles.Float, CultureInfo.InvariantCulture);
                number = (many * times).ToString(CultureInfo.InvariantCulture);
            }

            parts.Append(number).Append(unit);
            read += part.Length;
        }

        if (parts.Length > 1 && Numeral.IsPlain(typed[read..])) throw GoDuration.NoUnit(typed);
        return GoDuration.Parse(read == typed.Length ? parts.ToString() : typed);
    }

    /// <summary>Parses a duration that is seconds to days long, so that no error suggests milliseconds.</summary>
    internal static SimDuration ParseLong(string text) =>
        Numeral.Plain(text)?.AsSpan().ContainsAnyInRange('1', '9') is true
            ? throw new FormatException($"'{text}' has no unit; write {text}s, {text}m, {text}h or {text}d")
            : Parse(text);

    /// <summary>The terms that a duration adds up, each with the length of its unit.</summary>
    /// <exception cref="FormatException">A term has no unit of time.</exception>
    internal static (string Text, SimDuration Unit)[] Terms(string text) => [.. Part.Matches(Keyboard.Typed(text))
        .Select(part => ($"{part.Groups[1]}{part.Groups[2]}", Parse($"1{part.Groups[2]}")))];

    /// <summary>The usual number of days in a month or a year; null for any other unit.</summary>
    private static int? DaysIn(string name) => name.ToLowerInvariant() switch
    {
        "mo" or "mon" or "month" or "months" => 30,
        "y" or "yr" or "yrs" or "year" or "years" => 365,
        _ => null,
    };

    /// <summary>
    /// Converts a unit name to Go's unit and a multiplier. A capital M may mean months, so it is not converted.
    /// </summary>
    private static (string Unit, int Times) Unit(string name) =>
        Units.Where(one => name is not "M" && one.Names.Contains(name.ToLowerInvariant()))
            .Select(one => (one.Unit, one.Times)).FirstOrDefault((name, 1));
}

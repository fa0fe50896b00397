using System.Net;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The round-trip times of one path.</summary>
/// <param name="File">The file that has them.</param>
/// <param name="Host">The host that replied; empty if the file does not name it.</param>
/// <param name="Times">The times, usually in milliseconds.</param>
internal sealed record PingPath(string File, string Host, List<double> Times)
{
    public double Median => Times.Order().ElementAt(Times.Count / 2);

    /// <summary>The resolution of the round-trip times at or above the median, as a share of the median.</summary>
    public double RelativeResolution
    {
        get
        {
            double median = Median, step = 1;
            // Find the largest power of ten of which all those times are multiples.
            while (step > 1e-9 && Times.Exists(time =>
                time >= median && Math.Abs(time / step - Math.Round(time / step)) > 1e-4)) step /= 10;
            return median > 0 ? step / median : 1;
        }
    }
}

/// <summary>Round-trip times by path, from the output of <c>ping</c> in any language and of <c>fping</c>.</summary>
/// <remarks>Words differ by language, so a reply is recognized by its form: an address and a single time.</remarks>
internal sealed class PingLog(DataUse use)
{
    private const int MaxPings = 10_000_000;
    private const int MaxLineLength = 500;

    /// <summary>
    /// The coarsest usable rounding, as a share of the round-trip time. Coarser rounding is as large as the jitter.
    /// </summary>
    private const double CoarsestRounding = 0.05;

    private const string Number = @"(?<ms>[0-9]{1,9}(?:[.,][0-9]{1,9})?)";

    /// <summary>
    /// Matches a reply's round-trip time. Spanish Windows truncates the unit to "m", and an unknown code page turns it
    /// into any two characters.
    /// </summary>
    private static readonly Regex RoundTripTime = new(
        $@"[=<] ?{Number}(?: ?(?:ms|мс|毫秒|ミリ秒)|(?:m|[^\x00-\x7F]{{2}})(?= TTL=| *\z))"
        + $@"|bytes, {Number} ms \(",
        RegexOptions.ExplicitCapture);

    /// <summary>Matches what may be an IPv4 or IPv6 address.</summary>
    private static readonly Regex Address = new(
        @"(?<![0-9.])[0-9]{1,3}(\.[0-9]{1,3}){3}(?![-\w]|\.\w)|(?<![\w:])[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,8}",
        RegexOptions.ExplicitCapture);

    /// <summary>Matches a reply without an address: fping's <c>HOST : [</c>, ping's <c>from HOST</c>, or just
    /// <c>time=</c>.</summary>
    private static readonly Regex NamedHost = new(@"^(?<host>\S+) +: \[|\bfrom (?<host>[^\s:]+)|\btime[=<]",
        RegexOptions.ExplicitCapture);

    private static readonly Regex Banner = new(@"\bping(ing)?\b|пакетами|icmp_seq", RegexOptions.IgnoreCase);

    private readonly List<PingPath> paths = [];

    /// <summary>For each host, the path to which the current ping run adds.</summary>
    private readonly Dictionary<(string File, string Host), PingPath> currentPaths = [];
    private int pingCount;

    public bool IsEmpty => pingCount == 0;

    /// <summary>Whether the beginning of a file has a ping reply.</summary>
    public static bool HasReply(string head) => head.Split('\n', '\r').Any(line => ParseReply(line) is not null);

    /// <summary>Whether the beginning of a file looks like ping output, with or without replies.</summary>
    public static bool HasBanner(string head) => Banner.IsMatch(head);

    public void Read(DataFile file)
    {
        foreach (string line in file.Lines())
        {
            if (ParseReply(line) is not var (host, time))
            {
                // A non-reply line with an address marks the start or end of a ping run, perhaps from another machine.
                if (line.Length <= MaxLineLength && FindAddress(line) is { } address)
                    currentPaths.Remove((file.Name, address));
            }
            else if (line.Contains("DUP"))
                use.Ignore(IgnoredAs.DuplicateReply, file.Name, $"{file.Name}: a duplicate reply from {host}");
            else Add(file.Name, host, time);
        }
    }

    public void Add(string file, string host, double time)
    {
        if (++pingCount > MaxPings)
            throw new ScenarioException(FormattableString.Invariant(
                $"{file}: more than {MaxPings:N0} pings; 1,000 per path are enough"));
        if (!currentPaths.TryGetValue((file, host), out PingPath? path))
            paths.Add(currentPaths[(file, host)] = path = new PingPath(file, host, []));
        path.Times.Add(time);
    }

    /// <summary>The paths that can show jitter. Lists them as used, and the others as ignored.</summary>
    public IReadOnlyList<PingPath> SelectUsable()
    {
        List<PingPath> usable = [];
        foreach (PingPath path in paths.GroupBy(path => (path.File, path.Host)).SelectMany(MergeRuns))
        {
            string description = FormattableString.Invariant($"{path.File}: {path.Times.Count:N0} ping")
                + (path.Times.Count == 1 ? "" : "s")
                + (path.Host.Length == 0 ? "" : $" ({DataUse.Excerpt(path.Host)})");
            if (path.Times.Count < Pings.MinPings)
                use.Ignore(IgnoredAs.TooFew, path.File,
                    FormattableString.Invariant($"{description}: too few; a path needs {Pings.MinPings}"));
            else if (path.RelativeResolution > CoarsestRounding)
                use.Ignore(IgnoredAs.TooCoarse, path.File,
                    $"{description}: the times are too coarse to show jitter; use a "
                    + "ping that prints fractions of a millisecond, or a path of 20 ms or more");
            else
            {
                use.RecordUsed($"{description}, median {path.Median:0.###} ms, for jitter");
                usable.Add(path);
            }
        }

        return usable;
    }

    /// <summary>Merges the ping runs to one host into one path where their medians agree.</summary>
    private static IEnumerable<PingPath> MergeRuns(IEnumerable<PingPath> runs)
    {
        const double MaxMedianRatio = 1.1;
        (double Median, PingPath? Path) merged = (0, null);
        foreach ((double median, PingPath run) in runs.Select(run => (run.Median, run)).OrderBy(run => run.Median))
        {
            if (merged.Path is not null && median <= MaxMedianRatio * merged.Median)
                merged.Path.Times.AddRange(run.Times);
            else
            {
                if (merged.Path is not null) yield return merged.Path;
                merged = (median, run with { Times = [.. run.Times] });
            }
        }

        yield return merged.Path!;
    }

    private static (string Host, double Time)? ParseReply(string line)
    {
        if (line.Length > MaxLineLength || RoundTripTime.Matches(line) is not [var time]) return null;
        string? host = FindAddress(line[..time.Index])
            ?? (NamedHost.Match(line) is { Success: true } named ? named.Groups["host"].Value : null);
        return host is null ? null
            : (host, double.Parse(time.Groups["ms"].Value.Replace(',', '.'), CultureInfo.InvariantCulture));
    }

    private static string? FindAddress(string line) => Address.Matches(line)
        .Select(match => WithoutFinalColon(match.Value)).FirstOrDefault(text => IPAddress.TryParse(text, out _));

    /// <summary>Drops the colon that ping prints after an address. An IPv6 address may itself end in two.</summary>
    private static string WithoutFinalColon(string text) =>
        text is [.., not ':', ':'] or [.., ':', ':', ':'] ? text[..^1] : text;
}

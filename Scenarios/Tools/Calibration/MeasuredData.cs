using System.Text;
using System.Text.RegularExpressions;
using System.Threading;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Block headers, metrics and pings of a network, streamed from files of any supported format.</summary>
internal sealed class MeasuredData
{
    private const string SupportedFormats = "expected block headers with a height and a time each (JSON or a table), "
        + "Prometheus series with flow-go's metric names (query_range JSON, OpenMetrics, or a CSV whose columns are "
        + "named after the series), the output of ping, or a table of pings with a heading such as 'rtt (ms)'";

    /// <summary>Matches JSON at the start of a file, or after an error page.</summary>
    private static readonly Regex JsonStart = new(
        @"\A\s*(\{\s*[""}]|\[\s*(\{\s*""|[\[\]]))|[{,]\s*""(height|resultType)""\s*:", RegexOptions.IgnoreCase);

    /// <summary>Matches lists and dictionaries as Python or JavaScript print them.</summary>
    private static readonly Regex PrintedObjectStart = new(@"\A\s*(\[\s*)?\{\s*('|\w+:)");

    private static readonly Regex ErrorPage = new(
        @"\A\s*(<(!doctype|html|head)|ERROR:|curl: \(|upstream |.{0,40}(too many requests|bad gateway|unavailable))",
        RegexOptions.IgnoreCase);

    private readonly HeaderList headers = new();
    private readonly MetricSamples metrics;
    private readonly PingLog pings;

    public MeasuredData(IReadOnlyList<string> names, Func<string, Stream> open, CancellationToken cancel = default)
    {
        (metrics, pings) = (new MetricSamples(Use), new PingLog(Use));
        foreach (string name in names.Distinct())
        {
            try
            {
                using Stream bytes = open(name);
                Read(new DataFile(name, bytes, cancel));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
            {
                throw new ScenarioException($"'{name}' cannot be read: {InputFile.DescribeIoError(e, name, name)}");
            }

            if (headers.Current.Count > 0) RecordHeaders(name, headers.Current);
        }

        Chain = new ObservedChain(headers.Files);
        bool hasNoData = Chain.UsableCount == 0 && metrics.IsEmpty && pings.IsEmpty;
        if (hasNoData && Use.Ignored is [var firstProblem, ..]
            && Use.Ignored.All(data => data.Reason is IgnoredAs.FailedRequest or IgnoredAs.CutOff))
            throw new ScenarioException($"no usable data: {firstProblem}; fetch the data again");
    }

    /// <summary>Reads files from the disk; null if that is interrupted.</summary>
    /// <exception cref="ScenarioException">One cannot be read, or is in no supported format.</exception>
    public static MeasuredData? Of(IReadOnlyList<string> paths, TextWriter error, CancellationToken cancel)
    {
        try
        {
            return new MeasuredData(paths, Open, cancel);
        }
        catch (OperationCanceledException)
        {
            error.Write("interrupted while reading the data; nothing was written\n");
            return null;
        }
    }

    public ObservedChain Chain { get; }

    /// <summary>Which parts of the input were used, and which were ignored.</summary>
    public DataUse Use { get; } = new();

    /// <summary>The network's own metrics. Evaluating them adds to <see cref="Use"/>.</summary>
    public Dashboard Dashboard => field ??= new Dashboard(metrics, headers.Chain, Use);

    /// <summary>The block intervals outside outages.</summary>
    public SteadyIntervals Steady => field ??= new SteadyIntervals(Chain);

    /// <summary>
    /// The network paths with enough precise pings. The first access records them in <see cref="Use"/>.
    /// </summary>
    public IReadOnlyList<PingPath> PingPaths => field ??= pings.SelectUsable();

    /// <summary>The measurements that candidate models can be compared with.</summary>
    /// <param name="viewSeconds">Mean time of a view.</param>
    public IReadOnlyList<IObservation> Observations(double viewSeconds)
    {
        List<IObservation> observations = [];
        foreach ((IgnoredAs reason, string text) in Chain.Ignored) Use.Ignore(reason, text, text);
        if (Steady.DroppedCount > 0)
            Use.Ignore(IgnoredAs.Disturbed, "", FormattableString.Invariant(
                $"{Steady.DroppedCount:N0} of {Chain.Intervals.Count:N0} block intervals: near lost views or stalls"));
        if (Steady.Seconds.Count >= BlockIntervalStatistics.MinIntervals)
            observations.Add(new BlockTimes(Steady.Seconds));
        else if (Chain.UsableCount > 0 && !Chain.IsCoarse && !Steady.IsDisturbed)
            Use.Ignore(IgnoredAs.TooFew, "", FormattableString.Invariant(
                $"{Steady.Seconds.Count} block intervals: too few to test assumptions, ")
                + FormattableString.Invariant($"which takes {BlockIntervalStatistics.MinIntervals} ")
                + "(better 1,000)");
        observations.AddRange(Dashboard.ListObservations(viewSeconds, Chain.LostViewsPerThousand));
        observations.AddRange(PingPaths.Select(path => new Pings(path.Times, path.RelativeResolution)));
        return observations;
    }

    /// <summary>Lists metrics and pings as ignored, for a command that reads headers only.</summary>
    public void IgnoreAllButHeaders()
    {
        if (!metrics.IsEmpty) Use.Ignore(IgnoredAs.NotNeeded, "metrics", "all metrics: only 'flowsim fit' uses them");
        if (!pings.IsEmpty) Use.Ignore(IgnoredAs.NotNeeded, "pings", "all pings: only 'flowsim fit' uses them");
    }

    private void RecordHeaders(string name, List<Header> ofFile)
    {
        (ulong lowest, ulong highest) = (ofFile.Min(header => header.Height), ofFile.Max(header => header.Height));
        string details = ofFile[0] is { View: not null, Proposer: not null } ? ", with views and proposers" : "";
        Use.RecordUsed($"{name}: {ofFile.Count:N0} headers, heights {lowest} to {highest}{details}");
    }

    private static FileStream Open(string path)
    {
        if (Directory.Exists(path)) throw new ScenarioException($"'{path}' is a directory; a file is needed");
        if (!File.Exists(path)) throw new ScenarioException($"there is no file '{path}'");
        InputPaths.Add(path);
        return File.OpenRead(path);
    }

    /// <summary>Detects a file's format from its first bytes, and reads it.</summary>
    private void Read(DataFile file)
    {
        headers.BeginFile();
        if (string.IsNullOrWhiteSpace(file.Head))
            Use.Ignore(IgnoredAs.FailedRequest, file.Name, $"{file.Name}: the file is empty");
        else if (JsonStart.IsMatch(file.Head)) ReadJson(file);
        else if (PrintedObjectStart.IsMatch(file.Head)) ReadPrinted(file);
        else if (PingLog.HasReply(file.Head)) pings.Read(file);
        else if (MetricText.IsFormatOf(file.Head)) MetricText.Read(file, metrics, Use);
        else if (new TableData(file, headers, metrics, pings, Use).Read()) return;
        else if (ErrorPage.IsMatch(file.Head)) Use.Ignore(IgnoredAs.FailedRequest, file.Name,
            $"{file.Name}: a failed request: {DataUse.Excerpt(Regex.Replace(file.Head, "<[^<>]*>", " "))}");
        else if (PingLog.HasBanner(file.Head))
            Use.Ignore(IgnoredAs.NoReplies, file.Name, $"{file.Name}: ping output without a reply");
        else throw Unsupported(file);
    }

    private void ReadJson(DataFile file)
    {
        int ignoredBefore = Use.Ignored.Count;
        JsonRecords records = new(file.Name, headers, metrics, Use);
        new JsonData(file, records, Use).Read();
        if (records.Count == 0 && Use.Ignored.Count == ignoredBefore) throw Unsupported(file);
    }

    /// <summary>Reads objects printed by Python or JavaScript, by converting them to JSON line by line.</summary>
    private void ReadPrinted(DataFile file)
    {
        using MemoryStream json = new();
        foreach (string line in file.Lines())
        {
            // Matches a quoted string, or a bare word such as a key, a number, a timestamp or base 64.
            const string token = @"""[^""]*""|[-\w.+](?:[-\w.+/=]|:(?=\S))*";
            string quoted = Regex.Replace(line.Replace('\'', '"'), token, word => word.Value switch
            {
                ['"', ..] => word.Value,
                "None" or "null" => "null",
                _ => $"\"{word.Value}\"",
            });
            json.Write(Encoding.UTF8.GetBytes(quoted + "\n"));
            if (json.Length > InputFile.MaxDataBytes)
                throw new ScenarioException($"{file.Name}: not JSON, and too large to convert; save it as JSON");
        }

        json.Position = 0;
        ReadJson(new DataFile(file.Name, json));
    }

    private static ScenarioException Unsupported(DataFile file) =>
        new($"{file.Name}: no usable data; {SupportedFormats}");
}

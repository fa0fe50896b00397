using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Reads the Prometheus text format and OpenMetrics. A sample is a line such as <c>name{label="value"} 42
/// 1767225600</c>: the selector of its series, a value, and an optional timestamp.</summary>
internal static class MetricText
{
    private const string NamePattern = "[a-zA-Z_:][a-zA-Z0-9_:]*";
    private const string QuotedTextPattern = @"(?>[^""\\\n]+|\\.)*";
    private const string LabelsPattern = $@"\{{(?>[^""}}\n]+|""{QuotedTextPattern}"")*\}}";
    private const string NumberPattern = @"(?:[-+]?[0-9.]+(?:[eE][-+]?[0-9]+)?|NaN|[-+]?Inf)";

    private static readonly Regex SampleLine = new(
        $@"^[ \t]*(?<series>(?<name>{NamePattern})(?:[ \t]*{LabelsPattern})?)[ \t]+(?<value>{NumberPattern})"
        + $@"(?:[ \t]+(?<time>{NumberPattern}))?[ \t]*(?:#.*)?\z", RegexOptions.ExplicitCapture);

    private static readonly Regex TypeLine = new($@"^[ \t]*# TYPE ({NamePattern}) (\w+)", RegexOptions.Multiline);
    private static readonly Regex Label = new($@"(?<![\w:])({NamePattern}) *= *""({QuotedTextPattern})""");
    private static readonly Regex WholeSelector = new($@"^({NamePattern})? *({LabelsPattern})?\z");

    /// <summary>Whether the beginning of a file is in this format.</summary>
    public static bool IsFormatOf(string head) => TypeLine.IsMatch(head) || head.Split('\n', '\r').Any(line =>
        SampleLine.Match(line) is { Success: true } sample && IsSelector(sample.Groups["series"].Value));

    /// <summary>The labels of <c>name{label="value"}</c>; null if the text does not look like a metric.</summary>
    public static SortedDictionary<string, string>? ParseSelector(string text)
    {
        if (!IsSelector(text) || WholeSelector.Match(text) is not { Success: true, Groups: var parts }) return null;
        SortedDictionary<string, string> labels = new(StringComparer.Ordinal);
        if (parts[1].Success) labels[MetricSamples.NameLabel] = parts[1].Value;
        foreach (Match label in Label.Matches(parts[2].Value).Cast<Match>())
            labels[label.Groups[1].Value] = label.Groups[2].Value;
        return labels;
    }

    /// <summary>Reads a whole file: one scrape, several in a row, or an export with timestamps.</summary>
    public static void Read(DataFile file, MetricSamples metrics, DataUse use)
    {
        Dictionary<string, MetricSeries?> seriesBySelector = [];
        int lineNumber = 0;
        foreach (string line in file.Lines())
        {
            lineNumber++;
            if (line.AsSpan().TrimStart() is [] or ['#', ..])
            {
                if (TypeLine.Match(line) is { Success: true, Groups: var type })
                    metrics.DeclareType(type[1].Value, type[2].Value);
            }
            else if (file.EndsWithinLine && seriesBySelector.Count > 0 && !IsComplete(line, seriesBySelector))
                use.Ignore(IgnoredAs.CutOff, file.Name, $"{Position()}: the file ends within this line");
            else if (SampleLine.Match(line) is not { Success: true, Groups: var parts })
                use.Ignore(IgnoredAs.DamagedRow, file.Name, $"{Position()}: not a sample: {DataUse.Excerpt(line)}");
            else if (!MetricSamples.IsNeeded(parts["name"].Value)) metrics.Skip(parts["name"].Value);
            else
            {
                string selector = parts["series"].Value;
                if (!seriesBySelector.TryGetValue(selector, out MetricSeries? series))
                    seriesBySelector[selector] = series = metrics.SeriesOf(file.Name, ParseSelector(selector)!);
                metrics.CountSample(file.Name);
                series?.Add(ParseNumber(parts["time"].Value), ParseNumber(parts["value"].Value));
            }
        }

        string Position() => FormattableString.Invariant($"{file.Name}:{lineNumber}");
    }

    /// <summary>
    /// Whether a last line without a line break is complete. A truncated timestamp shows as far earlier than the
    /// series' previous one.
    /// </summary>
    private static bool IsComplete(string line, Dictionary<string, MetricSeries?> seriesBySelector)
    {
        if (SampleLine.Match(line) is not { Success: true, Groups: var parts }) return false;
        if (seriesBySelector.GetValueOrDefault(parts["series"].Value)?.Samples is not [.., var previous]) return true;
        double time = ParseNumber(parts["time"].Value);
        return double.IsFinite(time)
            && Math.Abs(Timestamps.NumberToSeconds(time) - previous.Seconds) < previous.Seconds / 2;
    }

    /// <summary>Whether a text has labels or flow-go's prefix, and so is no ordinary word of another format.</summary>
    private static bool IsSelector(string text) =>
        text.EndsWith('}') || text.StartsWith("consensus_", StringComparison.Ordinal);

    private static double ParseNumber(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double parsed)
            ? parsed
            : double.NaN;
}

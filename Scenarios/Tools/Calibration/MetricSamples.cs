using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>One sample of a Prometheus series.</summary>
internal readonly record struct MetricSample(double Seconds, double Value);

/// <summary>One Prometheus series, from any number of files.</summary>
/// <param name="labels">Its labels, with <c>__name__</c>.</param>
internal sealed class MetricSeries(SortedDictionary<string, string> labels)
{
    private List<MetricSample> samples = [];
    private bool isSorted = true;

    public string Name => this[MetricSamples.NameLabel];

    /// <summary>A key shared by all series of one node.</summary>
    public string Node => field ??= string.Join(',', labels
        .Where(label => label.Key is not (MetricSamples.NameLabel or "chain"))
        .Select(label => $"{label.Key}={label.Value}"));

    /// <summary>The timestamped samples, sorted and deduplicated by time.</summary>
    public IReadOnlyList<MetricSample> Samples
    {
        get
        {
            if (!isSorted)
                samples = [.. samples.DistinctBy(sample => sample.Seconds).OrderBy(sample => sample.Seconds)];
            isSorted = true;
            return samples;
        }
    }

    /// <summary>A label's value; empty if it is not set, as in Prometheus.</summary>
    public string this[string label] => labels.GetValueOrDefault(label, "");

    public void Add(double seconds, double value)
    {
        if (!double.IsFinite(value) || !double.IsFinite(seconds)) return;
        seconds = Timestamps.NumberToSeconds(seconds);
        isSorted &= samples.Count == 0 || samples[^1].Seconds < seconds;
        samples.Add(new MetricSample(seconds, value));
    }

    public override string ToString() =>
        Name + (this["instance"].Length == 0 ? "" : $" of {DataUse.Excerpt(this["instance"])}");
}

/// <summary>
/// The Prometheus series of all input files that <c>fit</c> can use. Of other metrics, only the names are kept.
/// </summary>
internal sealed class MetricSamples(DataUse use)
{
    public const string NameLabel = "__name__";
    public const string ViewMetric = "consensus_hotstuff_cur_view";
    public const string HeightMetric = "consensus_compliance_finalized_height";
    public const string TimeoutsMetric = "consensus_hotstuff_timeouts_total";
    public const string TargetDurationMetric = "consensus_cruisectl_target_proposal_dur_s";
    public const string PublicationDelayMetric = "consensus_cruisectl_proposal_publication_delay_s";

    /// <summary>
    /// A flow-go metric that is not used: it summarizes 1 / interval, so neither its quantiles nor its mean are the
    /// block rate.
    /// </summary>
    private const string BlockRate = "consensus_compliance_finalized_blocks_per_second";

    private const int MaxSamples = 20_000_000;

    private readonly Dictionary<string, MetricSeries> seriesByLabels = [];
    private readonly List<MetricSeries> series = [];
    private readonly SortedSet<string> unreadNames = new(StringComparer.Ordinal);
    private readonly HashSet<string> distributionNames = [];
    private int sampleCount;

    public IReadOnlyList<MetricSeries> Series => series;

    /// <summary>Whether no metric was seen at all.</summary>
    public bool IsEmpty => series.Count + unreadNames.Count == 0;

    /// <summary>Whether the samples of a series are needed.</summary>
    public static bool IsNeeded(SortedDictionary<string, string> labels) =>
        IsNeeded(labels.GetValueOrDefault(NameLabel, ""));

    /// <summary>Whether <c>fit</c> uses the named metric.</summary>
    public static bool IsNeeded(string name) =>
        name is ViewMetric or HeightMetric or TimeoutsMetric or TargetDurationMetric or PublicationDelayMetric;

    /// <summary>Records a <c># TYPE</c> line.</summary>
    public void DeclareType(string name, string type)
    {
        if (type is "summary" or "histogram" or "gaugehistogram") distributionNames.Add(name);
    }

    /// <summary>The series with these labels; null if its samples are not needed.</summary>
    public MetricSeries? SeriesOf(string file, SortedDictionary<string, string> labels)
    {
        string name = labels.GetValueOrDefault(NameLabel, "");
        if (name.Length == 0)
            use.Ignore(IgnoredAs.OtherMetric, file + " unnamed", $"{file}: a series without a metric name; query the "
                + "metric itself, without a function or aggregation");
        else if (!IsNeeded(name)) Skip(name);
        else if (labels.ContainsKey("quantile") || labels.ContainsKey("le") || distributionNames.Contains(name))
            use.Ignore(IgnoredAs.NotAMean, name, $"{name}: a summary or histogram, where flow-go has a plain value");
        else
        {
            string key = string.Concat(labels.Select(label => $"{label.Key}\0{label.Value}\0"));
            if (!seriesByLabels.TryGetValue(key, out MetricSeries? metricSeries))
                series.Add(seriesByLabels[key] = metricSeries = new MetricSeries(labels));
            return metricSeries;
        }

        return null;
    }

    /// <summary>Records a metric that is not read.</summary>
    public void Skip(string name) => unreadNames.Add(name);

    /// <summary>Counts one more sample, and throws if the input has too many.</summary>
    public void CountSample(string file)
    {
        if (++sampleCount > MaxSamples)
            throw new ScenarioException(FormattableString.Invariant(
                $"{file}: more than {MaxSamples:N0} samples; query fewer nodes, or use a larger step"));
    }

    /// <summary>Records the metrics that <c>fit</c> does not read as ignored input.</summary>
    public void ReportUnreadMetrics()
    {
        if (unreadNames.RemoveWhere(name => name.StartsWith(BlockRate, StringComparison.Ordinal)) > 0)
            use.Ignore(IgnoredAs.NotAMean, BlockRate, $"{BlockRate}: a summary of 1 / interval, whose quantiles are "
                + $"not the mean block rate; query {ViewMetric}");
        if (unreadNames.Count > 0)
            use.Ignore(IgnoredAs.OtherMetric, "", Words.List([.. unreadNames.Select(DataUse.Excerpt)], 3)
                + $": not among the metrics that fit reads ({ViewMetric}, {HeightMetric}, {TimeoutsMetric}, "
                + $"{TargetDurationMetric}, {PublicationDelayMetric})");
    }
}

using System.Text.RegularExpressions;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Estimates the main chain's view rate and the means of its controller gauges from a network's Prometheus
/// series. It leaves out collection clusters, and nodes that are stuck or catching up.</summary>
/// <remarks>The constructor filters the series, and takes the rate from each node's current view, or else its finalized
/// height. <see cref="ListObservations"/> then averages cruise control's target duration and publication delay.
/// Everything that is left out is recorded, with its reason, for the user.</remarks>
internal sealed class Dashboard
{
    /// <summary>
    /// The most timeouts or failed views per 1,000 views at which the means of gauges are used. At higher rates the
    /// means reflect outages.
    /// </summary>
    public const double MaxLostPerThousand = 10;

    /// <summary>The fewest changes of a gauge from which its mean is estimated.</summary>
    private const int MinChanges = 5;

    /// <summary>Nodes whose rates are within this share of each other agree.</summary>
    private const double RateTolerance = 0.05;

    private const string RangeQueryAdvice = "save the result of Prometheus' query_range for ten minutes or more";

    /// <summary>
    /// A node that is far behind counts as catching up, rather than on another chain, if it takes less than this many
    /// seconds per view.
    /// </summary>
    private const double CatchUpViewSeconds = 0.1;

    private static readonly Regex RoleName = new(
        @"\A(flow[-_])?(?<role>collection|consensus|execution|verification|access)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture);

    private readonly DataUse dataUse;
    private readonly ILookup<string, MetricSeries> series;
    private readonly Dictionary<string, ProgressGauge> progressByNode = [];
    private readonly HashSet<string> outlierNodes = [];

    /// <summary>Selects the main chain's series and estimates its view rate.</summary>
    /// <param name="chain">The chain that headers name; null if they name none.</param>
    /// <param name="dataUse">Records what is used and ignored.</param>
    /// <exception cref="ScenarioException">The series are from several networks.</exception>
    public Dashboard(MetricSamples metrics, string? chain, DataUse dataUse)
    {
        this.dataUse = dataUse;
        metrics.ReportUnreadMetrics();
        series = KeepOneNetwork([.. metrics.Series.Where(IsMainChain).Where(HasTimes)], chain)
            .ToLookup(metricSeries => metricSeries.Name);
        Speed = EstimateSpeed(MetricSamples.ViewMetric);
        if (Speed is null && Change is null) Speed = EstimateSpeed(MetricSamples.HeightMetric);
        else if (Speed is not null && series[MetricSamples.HeightMetric].Any())
            dataUse.Ignore(IgnoredAs.NotNeeded, MetricSamples.HeightMetric,
                $"{MetricSamples.HeightMetric}: views give the rate");
    }

    /// <summary>The view rate that most nodes agree on; null if no series gives one.</summary>
    public ChainSpeed? Speed { get; }

    /// <summary>
    /// The view rates before and after a lasting change of rate; null unless every node whose samples span the queried
    /// period shows a change. If set, <see cref="Speed"/> is null.
    /// </summary>
    public RateChange? Change { get; private set; }

    /// <summary>The gauges that simulated runs can be compared with.</summary>
    /// <param name="viewSeconds">Mean time of a view.</param>
    /// <param name="lostPerThousand">Failed views per 1,000 according to headers; null if unknown.</param>
    public IReadOnlyList<IObservation> ListObservations(double viewSeconds, double? lostPerThousand)
    {
        bool isDisturbed = Math.Max(TimeoutsPerThousand(viewSeconds), lostPerThousand ?? 0) > MaxLostPerThousand;
        List<IObservation> observations = [];
        foreach (string metricName in ((string[])[MetricSamples.TargetDurationMetric,
            MetricSamples.PublicationDelayMetric]).Where(series.Contains))
        {
            if (Change is not null)
                dataUse.Ignore(IgnoredAs.Disturbed, metricName,
                    $"{metricName}: the view rate changed, so its mean is a mixture");
            else if (isDisturbed)
                dataUse.Ignore(IgnoredAs.Disturbed, metricName,
                    $"{metricName}: over 1 % of views timed out, which shifts its mean");
            else if (EstimateMean(metricName) is var (mean, error))
                observations.Add(new DashboardFigure(
                    metricName is MetricSamples.PublicationDelayMetric ? PublicationDelays.Mean
                        : ControllerLimits.Target, mean, error));
        }

        return observations;
    }

    /// <summary>
    /// Whether a series is from the main chain. Collection nodes report their cluster's HotStuff instance under the
    /// same metric names.
    /// </summary>
    private bool IsMainChain(MetricSeries series)
    {
        // Without a chain label, go by the node's role. Clusters report no finalized height.
        bool isCluster = series["chain"].StartsWith("cluster", StringComparison.OrdinalIgnoreCase)
            || (series["chain"].Length == 0 && series.Name is not MetricSamples.HeightMetric
                && RoleOf(series).Equals("collection", StringComparison.OrdinalIgnoreCase));
        if (isCluster)
            dataUse.Ignore(IgnoredAs.OtherChain, series.Name, $"{series}: a collection cluster, not the main chain");
        return !isCluster;
    }

    /// <summary>
    /// The node role named at the start of a series' role, instance, pod or job label; empty if there is none.
    /// </summary>
    private static string RoleOf(MetricSeries series) => ((string[])["role", "instance", "pod", "job"])
        .Select(label => RoleName.Match(series[label]).Groups["role"].Value)
        .FirstOrDefault(role => role.Length > 0, "");

    private bool HasTimes(MetricSeries series)
    {
        if (series.Samples.Count >= 2) return true;
        string problem = series.Samples.Count == 0
            ? "no samples with timestamps (a node's own endpoint has none)"
            : "a single sample, as from an instant query";
        dataUse.Ignore(IgnoredAs.NoTimestamps, series.Name, $"{series}: {problem}; {RangeQueryAdvice}");
        return false;
    }

    private IEnumerable<MetricSeries> KeepOneNetwork(MetricSeries[] all, string? chain)
    {
        foreach (string label in (string[])["chain", "network"])
        {
            // In FlowSim's own export the network label names the seed, so different values do not mean different
            // networks.
            string[] names = [.. all.Where(metricSeries => label is "chain" || metricSeries["job"] is not "flowsim")
                .Select(metricSeries => metricSeries[label]).Where(metricName => metricName.Length > 0)
                .Distinct(StringComparer.OrdinalIgnoreCase)];
            if (names.Length > 1)
                throw new ScenarioException($"the metrics are from several networks: {label} is {Words.List(names)}; "
                    + $"select one in the query, as in {{{label}=\"{names[0]}\"}}");
            // Block headers name only their chain, so only that label can contradict them.
            if (label is "chain" && chain is not null && names is [var other] && !HeaderList.IsSameChain(chain, other))
                throw new ScenarioException(
                    $"the headers are from {chain} and the metrics from {other}; give the data of one network");
        }

        // FlowSim's own export may hold several scenarios and parameter sets.
        static string RunOf(MetricSeries series) => $"scenario {series["scenario"]}, set {series["set"]}";
        foreach (MetricSeries metricSeries in all)
        {
            if (RunOf(metricSeries) == RunOf(all[0])) yield return metricSeries;
            else dataUse.Ignore(IgnoredAs.OtherChain, RunOf(metricSeries),
                $"{metricSeries} in {RunOf(metricSeries)}: only {RunOf(all[0])} is used");
        }
    }

    /// <summary>The rate at which a view or height gauge advances on most nodes; null if it advances on none, or its
    /// rate changed.</summary>
    private ChainSpeed? EstimateSpeed(string metricName)
    {
        List<ProgressGauge> advancing = [];
        foreach (ProgressGauge node in series[metricName].Select(metricSeries => new ProgressGauge(metricSeries)))
        {
            progressByNode[node.Series.Node] = node;
            if (node.ZeroSampleCount > 0)
                dataUse.Ignore(IgnoredAs.Restart, metricName,
                    $"{node.Series}: {Words.Count(node.ZeroSampleCount, "sample")} of 0 after a restart");
            if (node.Speed is null)
                dataUse.Ignore(IgnoredAs.StuckNode, metricName,
                    $"{node.Series}: does not advance; the node is stuck or offline");
            // The limits are in seconds per view.
            else if (node.Speed.SecondsPerView is not (> 0.005 and < 60))
                dataUse.Ignore(IgnoredAs.Outlier, metricName
                    + " unit", $"{node.Series}: no Flow network advances at this rate; "
                    + "check that its times are dates or Unix timestamps");
            else advancing.Add(node);
        }

        if (advancing.Count == 0) return null;
        DropFarBehind(metricName, advancing);
        if (DetectRateChange(metricName, advancing)) return null;
        static bool Agree(ProgressGauge gauge, ProgressGauge other) =>
            Math.Abs(other.Speed!.SecondsPerView / gauge.Speed!.SecondsPerView - 1) <= RateTolerance;
        // A node's support is the total time covered by the series whose rates agree with its own.
        (ProgressGauge Node, double Support)[] supported = [.. advancing.Select(node =>
            (node, advancing.Where(other => Agree(node, other)).Sum(other => other.Speed!.Seconds)))];
        double maxSupport = supported.Max(entry => entry.Support);
        // If no rate has a clear majority, trust the node that is furthest ahead: it is not catching up.
        ProgressGauge referenceNode = supported.Where(entry => entry.Support > 0.75 * maxSupport)
            .MaxBy(entry => entry.Node.ProgressScore).Node;
        foreach (ProgressGauge node in advancing)
        {
            if (!Agree(referenceNode, node))
            {
                outlierNodes.Add(node.Series.Node);
                dataUse.Ignore(IgnoredAs.Outlier, metricName, FormattableString.Invariant(
                    $"{node.Series}: one step per {node.Speed!.SecondsPerView:0.000} s, unlike the other nodes; ")
                    + "it is catching up or falling behind");
            }
            else if (node.IdleSeconds > 0)
                dataUse.Ignore(IgnoredAs.StuckNode, metricName + " in part",
                    $"{node.Series}: {Words.Time(node.IdleSeconds)} of stalls, stale samples or catching up");
        }

        ChainSpeed[] agreeing = [.. advancing.Where(node => Agree(referenceNode, node)).Select(node => node.Speed!)];
        double viewTime = agreeing.Sum(speed => speed.Seconds) / agreeing.Sum(speed => speed.Views);
        ChainSpeed longest = agreeing.MaxBy(speed => speed.Views)!;
        string period = Words.Time(longest.Seconds);
        dataUse.RecordUsed($"{metricName}: {agreeing.Length} series over {period}, one step per {viewTime:0.000} s");
        return longest with { Seconds = viewTime * longest.Views };
    }

    /// <summary>
    /// Removes series of another chain, and nodes that are far behind, before the majority view rate is chosen.
    /// </summary>
    /// <exception cref="ScenarioException">The labels do not tell which chain is the main chain.</exception>
    private void DropFarBehind(string metricName, List<ProgressGauge> advancing)
    {
        ProgressGauge furthest = advancing.MaxBy(node => node.ProgressScore)!;
        // Series with equal chain labels are from one chain. For heights, equal network labels suffice: collection
        // clusters report views but not heights.
        string[] labels = metricName is MetricSamples.ViewMetric ? ["chain"] : ["chain", "network"];
        foreach (ProgressGauge node in advancing.FindAll(node => node.IsFarBehind(furthest)))
        {
            bool isSameChain = labels.Any(label => node.Series[label].Length > 0 && furthest.Series[label].Length > 0);
            if (!isSameChain && node.Speed!.SecondsPerView >= CatchUpViewSeconds)
                throw new ScenarioException(
                    $"the metrics seem to be from several chains: {DescribePosition(furthest)}, but "
                    + $"{DescribePosition(node)}; select the consensus nodes of one network in the query, as in "
                    + $"{metricName}{{job=\"...\"}} or {{instance=~\"...\"}}");
            advancing.Remove(node);
            outlierNodes.Add(node.Series.Node);
            dataUse.Ignore(IgnoredAs.Outlier, metricName,
                $"{DescribePosition(node)}, far behind the other nodes; it is catching up");
        }

        static string DescribePosition(ProgressGauge node) => FormattableString.Invariant(
            $"{node.Series} is at {node.Series.Samples.Max(sample => sample.Value):N0}");
    }

    /// <summary>
    /// Whether the rate changed on every node whose samples span the queried period. If so, there is no single view
    /// time.
    /// </summary>
    private bool DetectRateChange(string metricName, List<ProgressGauge> advancing)
    {
        ProgressGauge longest = advancing.MaxBy(node => node.Seconds)!;
        List<ProgressGauge> covering = advancing.FindAll(node => node.Seconds >= 0.9 * longest.Seconds);
        if (longest.Change is not { } change || covering.Exists(node => node.Change is null)) return false;
        Change = change;
        dataUse.Ignore(IgnoredAs.Disturbed, metricName, $"{metricName}: the rate changed "
            + (covering.Count > 1 ? "on all nodes" : "on the only node that covers the period")
            + FormattableString.Invariant($", from {change.Before:0.000} s to {change.After:0.000} s per step, so ")
            + "there is no single view time; query a period with one rate");
        return true;
    }

    /// <summary>
    /// A series' samples from while its node took part in consensus, judged by the node's progress gauge.
    /// </summary>
    private MetricSample[] SelectLiveSamples(MetricSeries series)
    {
        if (outlierNodes.Contains(series.Node)) return [];
        if (progressByNode.TryGetValue(series.Node, out ProgressGauge? node))
            return [.. series.Samples.Where(sample => !node.WasIdle(sample.Seconds))];
        return [.. series.Samples];
    }

    /// <summary>Timeouts per 1,000 views, averaged over nodes. A counter that fell was reset by a restart.</summary>
    private double TimeoutsPerThousand(double viewSeconds)
    {
        (double count, double seconds) = (0, 0);
        foreach (MetricSample[] samples in series[MetricSamples.TimeoutsMetric].Select(SelectLiveSamples))
        {
            foreach ((MetricSample from, MetricSample to) in samples.Zip(samples.Skip(1)))
            {
                if (to.Value >= from.Value)
                    (count, seconds) = (count + to.Value - from.Value, seconds + to.Seconds - from.Seconds);
            }
        }

        if (seconds <= 0) return 0;
        double rate = 1000 * count * viewSeconds / seconds;
        dataUse.RecordUsed($"{MetricSamples.TimeoutsMetric}: {rate:0.0} per 1,000 views, to detect outages");
        return rate;
    }

    /// <summary>The mean of a gauge over time, and its standard error.</summary>
    private (double Mean, double Error)? EstimateMean(string metricName)
    {
        const double MaxSeconds = 600;
        List<double> values = [];
        List<int> changesPerSeries = [];
        foreach (MetricSeries metricSeries in series[metricName])
        {
            // Both gauges read 0 after a restart. Drop zeros of the target duration, but keep those of the publication
            // delay, which can really be 0.
            double[] readings = [.. SelectLiveSamples(metricSeries).Select(sample => sample.Value)
                .Where(value => value < MaxSeconds
                    && (metricName is MetricSamples.PublicationDelayMetric ? value >= 0 : value > 0))];
            // The index from which the gauge keeps its final value.
            int lastChange = Array.FindLastIndex(readings, value => value != readings[^1]) + 1;
            if (lastChange == 0)
            {
                dataUse
                    .Ignore(IgnoredAs.StuckNode, metricName, $"{metricSeries}: never changes while the node is live");
                continue;
            }

            // Without the node's view gauge, only repeated values at the series' end can be recognized as stale.
            if (!progressByNode.ContainsKey(metricSeries.Node)) readings = readings[..(lastChange + 1)];
            values.AddRange(readings);
            changesPerSeries.Add(readings.Where((value, i) => i == 0 || value != readings[i - 1]).Count());
        }

        // Count the independent samples. Each leader has its own publication delay, so the nodes' counts add up. For
        // target durations take the largest count, as all controllers see the same blocks.
        int independentSamples = metricName is MetricSamples.PublicationDelayMetric ? changesPerSeries.Sum()
            : changesPerSeries.DefaultIfEmpty().Max();
        if (independentSamples < MinChanges)
        {
            if (changesPerSeries.Count > 0)
                dataUse.Ignore(IgnoredAs.TooFew, metricName, $"{metricName}: too few values; {RangeQueryAdvice}");
            return null;
        }

        double mean = values.Average();
        dataUse.RecordUsed(
            $"{metricName}: {values.Count:N0} samples of {changesPerSeries.Count} series, mean {mean:0.000} s");
        return (mean, Math.Sqrt(values.Average(value => (value - mean) * (value - mean)) / (independentSamples - 1)));
    }
}

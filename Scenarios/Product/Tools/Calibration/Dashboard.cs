using System.Text.RegularExpressions;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Estimates the main chain's view rate and the means of its controller gauges from a network's Prometheus
/// series. It leaves out collection clusters, and nodes that are stuck or catching up.</summary>
/// <remarks>The constructor filters the series, and takes the rate from each node's current view, or else its finalized
/// height. <see cref="Figures"/> then averages cruise control's target duration and publication delay. Everything that
/// is left out is recorded, with its reason, for the user.</remarks>
internal sealed class Dashboard
{
    /// <summary>
    /// The most timeouts or failed views per 1,000 views at which the means of gauges are used. At higher rates the
    /// means reflect outages.
    /// </summary>
    public const double MaxLost = 10;

    /// <summary>The fewest changes of a gauge from which its mean is estimated.</summary>
    private const int MinChanges = 5;

    /// <summary>Nodes whose rates are within this share of each other agree.</summary>
    private const double SameRate = 0.05;

    private const string RangeQuery = "save the result of Prometheus' query_range for ten minutes or more";

    /// <summary>
    /// A node that is far behind counts as catching up, rather than on another chain, if it takes less than this many
    /// seconds per view.
    /// </summary>
    private const double CatchUpViewSeconds = 0.1;

    private static readonly Regex RoleName = new(
        @"\A(flow[-_])?(?<role>collection|consensus|execution|verification|access)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture);

    private readonly DataUse use;
    private readonly ILookup<string, MetricSeries> series;
    private readonly Dictionary<string, ProgressGauge> nodes = [];
    private readonly HashSet<string> outliers = [];

    /// <summary>Selects the main chain's series and estimates its view rate.</summary>
    /// <param name="chain">The chain that headers name; null if they name none.</param>
    /// <param name="use">Records what is used and ignored.</param>
    /// <exception cref="ScenarioException">The series are from several networks.</exception>
    public Dashboard(MetricSamples metrics, string? chain, DataUse use)
    {
        this.use = use;
        metrics.ListOthers();
        series = KeepOneNetwork([.. metrics.Series.Where(IsMainChain).Where(HasTimes)], chain)
            .ToLookup(metricSeries => metricSeries.Name);
        Speed = EstimateSpeed(MetricSamples.View);
        if (Speed is null && Change is null) Speed = EstimateSpeed(MetricSamples.Height);
        else if (Speed is not null && series[MetricSamples.Height].Any())
            use.Ignore(IgnoredAs.NotNeeded, MetricSamples.Height, $"{MetricSamples.Height}: views give the rate");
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
    /// <param name="lost">Failed views per 1,000 according to headers; null if unknown.</param>
    public IReadOnlyList<IObservation> Figures(double viewSeconds, double? lost)
    {
        bool isDisturbed = Math.Max(TimeoutsPerThousand(viewSeconds), lost ?? 0) > MaxLost;
        List<IObservation> figures = [];
        foreach (string name in ((string[])[MetricSamples.Target, MetricSamples.Delay]).Where(series.Contains))
        {
            if (Change is not null)
                use.Ignore(IgnoredAs.Disturbed, name, $"{name}: the view rate changed, so its mean is a mixture");
            else if (isDisturbed)
                use.Ignore(IgnoredAs.Disturbed, name, $"{name}: over 1 % of views timed out, which shifts its mean");
            else if (EstimateMean(name) is var (mean, error))
                figures.Add(new DashboardFigure(
                    name is MetricSamples.Delay ? PublicationDelays.Mean : ControllerLimits.Target, mean, error));
        }

        return figures;
    }

    /// <summary>
    /// Whether a series is from the main chain. Collection nodes report their cluster's HotStuff instance under the
    /// same metric names.
    /// </summary>
    private bool IsMainChain(MetricSeries series)
    {
        // Without a chain label, go by the node's role. Clusters report no finalized height.
        bool isCluster = series["chain"].StartsWith("cluster", StringComparison.OrdinalIgnoreCase)
            || (series["chain"].Length == 0 && series.Name is not MetricSamples.Height
                && RoleOf(series).Equals("collection", StringComparison.OrdinalIgnoreCase));
        if (isCluster)
            use.Ignore(IgnoredAs.OtherChain, series.Name, $"{series}: a collection cluster, not the main chain");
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
        use.Ignore(IgnoredAs.NoTimestamps, series.Name, $"{series}: {problem}; {RangeQuery}");
        return false;
    }

    private IEnumerable<MetricSeries> KeepOneNetwork(MetricSeries[] all, string? chain)
    {
        foreach (string label in (string[])["chain", "network"])
        {
            // In FlowSim's own export the network label names the seed, so different values do not mean different
            // networks.
            string[] names = [.. all.Where(metricSeries => label is "chain" || metricSeries["job"] is not "flowsim")
                .Select(metricSeries => metricSeries[label]).Where(name => name.Length > 0)
                .Distinct(StringComparer.OrdinalIgnoreCase)];
            if (names.Length > 1)
                throw new ScenarioException($"the metrics are from several networks: {label} is {Words.List(names)}; "
                    + $"select one in the query, as in {{{label}=\"{names[0]}\"}}");
            if (label is "chain" && chain is not null && names is [var other] && !HeaderList.IsSameChain(chain, other))
                throw new ScenarioException(
                    $"the headers are from {chain} and the metrics from {other}; give the data of one network");
        }

        // FlowSim's own export may hold several scenarios and parameter sets.
        static string RunOf(MetricSeries series) => $"scenario {series["scenario"]}, set {series["set"]}";
        foreach (MetricSeries metricSeries in all)
        {
            if (RunOf(metricSeries) == RunOf(all[0])) yield return metricSeries;
            else use.Ignore(IgnoredAs.OtherChain, RunOf(metricSeries),
                $"{metricSeries} in {RunOf(metricSeries)}: only {RunOf(all[0])} is used");
        }
    }

    /// <summary>The rate at which a view or height gauge advances on most nodes; null if it advances on none, or its
    /// rate changed.</summary>
    private ChainSpeed? EstimateSpeed(string name)
    {
        List<ProgressGauge> advancing = [];
        foreach (ProgressGauge node in series[name].Select(metricSeries => new ProgressGauge(metricSeries)))
        {
            nodes[node.Series.Node] = node;
            if (node.Zeros > 0)
                use.Ignore(IgnoredAs.Restart, name,
                    $"{node.Series}: {Words.Count(node.Zeros, "sample")} of 0 after a restart");
            if (node.Speed is null)
                use.Ignore(IgnoredAs.StuckNode, name, $"{node.Series}: does not advance; the node is stuck or offline");
            // The limits are in seconds per view.
            else if (node.Speed.PerView is not (> 0.005 and < 60))
                use.Ignore(IgnoredAs.Outlier, name + " unit", $"{node.Series}: no Flow network advances at this rate; "
                    + "check that its times are dates or Unix timestamps");
            else advancing.Add(node);
        }

        if (advancing.Count == 0) return null;
        DropFarBehind(name, advancing);
        if (HasChanged(name, advancing)) return null;
        static bool Agree(ProgressGauge gauge, ProgressGauge other) =>
            Math.Abs(other.Speed!.PerView / gauge.Speed!.PerView - 1) <= SameRate;
        // A node's support is the total time covered by the series whose rates agree with its own.
        (ProgressGauge Node, double Support)[] supported = [.. advancing.Select(node =>
            (node, advancing.Where(other => Agree(node, other)).Sum(other => other.Speed!.Seconds)))];
        double maxSupport = supported.Max(entry => entry.Support);
        // If no rate has a clear majority, trust the node that is furthest ahead: it is not catching up.
        ProgressGauge best = supported.Where(entry => entry.Support > 0.75 * maxSupport)
            .MaxBy(entry => entry.Node.Level).Node;
        foreach (ProgressGauge node in advancing)
        {
            if (!Agree(best, node))
            {
                outliers.Add(node.Series.Node);
                use.Ignore(IgnoredAs.Outlier, name, FormattableString.Invariant(
                    $"{node.Series}: one step per {node.Speed!.PerView:0.000} s, unlike the other nodes; ")
                    + "it is catching up or falling behind");
            }
            else if (node.IdleSeconds > 0)
                use.Ignore(IgnoredAs.StuckNode, name + " in part",
                    $"{node.Series}: {Words.Time(node.IdleSeconds)} of stalls, stale samples or catching up");
        }

        ChainSpeed[] agreeing = [.. advancing.Where(node => Agree(best, node)).Select(node => node.Speed!)];
        double viewTime = agreeing.Sum(speed => speed.Seconds) / agreeing.Sum(speed => speed.Views);
        ChainSpeed longest = agreeing.MaxBy(speed => speed.Views)!;
        use.Use(
            $"{name}: {agreeing.Length} series over {Words.Time(longest.Seconds)}, one step per {viewTime:0.000} s");
        return longest with { Seconds = viewTime * longest.Views };
    }

    /// <summary>
    /// Removes series of another chain, and nodes that are far behind, before the majority view rate is chosen.
    /// </summary>
    /// <exception cref="ScenarioException">The labels do not tell which chain is the main chain.</exception>
    private void DropFarBehind(string name, List<ProgressGauge> advancing)
    {
        ProgressGauge furthest = advancing.MaxBy(node => node.Level)!;
        // Series with equal chain labels are from one chain. For heights, equal network labels suffice: collection
        // clusters report views but not heights.
        string[] labels = name is MetricSamples.View ? ["chain"] : ["chain", "network"];
        foreach (ProgressGauge node in advancing.FindAll(node => node.IsFarBehind(furthest)))
        {
            bool isSameChain = labels.Any(label => node.Series[label].Length > 0 && furthest.Series[label].Length > 0);
            if (!isSameChain && node.Speed!.PerView >= CatchUpViewSeconds)
                throw new ScenarioException(
                    $"the metrics seem to be from several chains: {DescribePosition(furthest)}, but "
                    + $"{DescribePosition(node)}; select the consensus nodes of one network in the query, as in "
                    + $"{name}{{job=\"...\"}} or {{instance=~\"...\"}}");
            advancing.Remove(node);
            outliers.Add(node.Series.Node);
            use.Ignore(IgnoredAs.Outlier, name,
                $"{DescribePosition(node)}, far behind the other nodes; it is catching up");
        }

        static string DescribePosition(ProgressGauge node) => FormattableString.Invariant(
            $"{node.Series} is at {node.Series.Samples.Max(sample => sample.Value):N0}");
    }

    /// <summary>
    /// Whether the rate changed on every node whose samples span the queried period. If so, there is no single view
    /// time.
    /// </summary>
    private bool HasChanged(string name, List<ProgressGauge> advancing)
    {
        ProgressGauge longest = advancing.MaxBy(node => node.Seconds)!;
        List<ProgressGauge> covering = advancing.FindAll(node => node.Seconds >= 0.9 * longest.Seconds);
        if (longest.Change is not { } change || covering.Exists(node => node.Change is null)) return false;
        Change = change;
        use.Ignore(IgnoredAs.Disturbed, name, $"{name}: the rate changed "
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
        if (outliers.Contains(series.Node)) return [];
        if (nodes.TryGetValue(series.Node, out ProgressGauge? node))
            return [.. series.Samples.Where(sample => !node.WasIdle(sample.Seconds))];
        return [.. series.Samples];
    }

    /// <summary>Timeouts per 1,000 views, averaged over nodes. A counter that fell was reset by a restart.</summary>
    private double TimeoutsPerThousand(double viewSeconds)
    {
        (double count, double seconds) = (0, 0);
        foreach (MetricSample[] samples in series[MetricSamples.Timeouts].Select(SelectLiveSamples))
        {
            foreach ((MetricSample from, MetricSample to) in samples.Zip(samples.Skip(1)))
            {
                if (to.Value >= from.Value)
                    (count, seconds) = (count + to.Value - from.Value, seconds + to.Seconds - from.Seconds);
            }
        }

        if (seconds <= 0) return 0;
        double rate = 1000 * count * viewSeconds / seconds;
        use.Use($"{MetricSamples.Timeouts}: {rate:0.0} per 1,000 views, to detect outages");
        return rate;
    }

    /// <summary>The mean of a gauge over time, and its standard error.</summary>
    private (double Mean, double Error)? EstimateMean(string name)
    {
        const double MaxSeconds = 600;
        List<double> values = [];
        List<int> changes = [];
        foreach (MetricSeries metricSeries in series[name])
        {
            // Both gauges read 0 after a restart. Drop zeros of the target duration, but keep those of the publication
            // delay, which can really be 0.
            double[] readings = [.. SelectLiveSamples(metricSeries).Select(sample => sample.Value)
                .Where(value => value < MaxSeconds && (name is MetricSamples.Delay ? value >= 0 : value > 0))];
            // The index from which the gauge keeps its final value.
            int lastChange = Array.FindLastIndex(readings, value => value != readings[^1]) + 1;
            if (lastChange == 0)
            {
                use.Ignore(IgnoredAs.StuckNode, name, $"{metricSeries}: never changes while the node is live");
                continue;
            }

            // Without the node's view gauge, only repeated values at the series' end can be recognized as stale.
            if (!nodes.ContainsKey(metricSeries.Node)) readings = readings[..(lastChange + 1)];
            values.AddRange(readings);
            changes.Add(readings.Where((value, i) => i == 0 || value != readings[i - 1]).Count());
        }

        // Count the independent samples. Each leader has its own publication delay, so the nodes' counts add up. For
        // target durations take the largest count, as all controllers see the same blocks.
        int independent = name is MetricSamples.Delay ? changes.Sum() : changes.DefaultIfEmpty().Max();
        if (independent < MinChanges)
        {
            if (changes.Count > 0) use.Ignore(IgnoredAs.TooFew, name, $"{name}: too few values; {RangeQuery}");
            return null;
        }

        double mean = values.Average();
        use.Use($"{name}: {values.Count:N0} samples of {changes.Count} series, mean {mean:0.000} s");
        return (mean, Math.Sqrt(values.Average(value => (value - mean) * (value - mean)) / (independent - 1)));
    }
}

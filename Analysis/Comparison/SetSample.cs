using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The runs of one parameter set, in the order given.</summary>
internal sealed record SetSample(string Name, IReadOnlyList<Measurement> Runs)
{
    /// <summary>
    /// The execution pause assumed when a run's configuration is unknown. It matches a height-coordinated upgrade with
    /// a study's default swap delay and downtime.
    /// </summary>
    private const double TypicalPauseSeconds = 30;

    private readonly ILookup<string, (Measurement Run, CensoredValue Value)> valuesByMetric = Runs
        .SelectMany(CensoredValues.ValuesOf, (run, value) => (Run: run, Value: value))
        .ToLookup(entry => entry.Value.Name, entry => (entry.Run, entry.Value.Number));

    /// <summary>How long the typical run is disturbed; null without temporary disturbances.</summary>
    public DisturbedTime? Disturbed { get; } = DisturbedTime.Of(Runs);

    /// <summary>Groups the runs of one scenario by set, in order of first appearance.</summary>
    /// <exception cref="ArgumentException">No runs, several scenarios, or a run given twice.</exception>
    public static SetSample[] Group(IReadOnlyList<Measurement> runs)
    {
        if (runs.Count == 0) throw new ArgumentException("There are no runs.", nameof(runs));
        var seen = new HashSet<RunKey>();
        var names = new List<string>();
        var groups = new List<List<Measurement>>();
        foreach (Measurement run in runs)
        {
            if (!seen.Add(run.Key)) throw new ArgumentException(DuplicateRunMessage(run.Key), nameof(runs));
            if (run.Key.Scenario != runs[0].Key.Scenario)
            {
                throw new ArgumentException("The runs are of several scenarios.", nameof(runs));
            }

            int set = names.IndexOf(run.Key.Set);
            if (set < 0)
            {
                set = names.Count;
                names.Add(run.Key.Set);
                groups.Add([]);
            }

            groups[set].Add(run);
        }

        double outage = OutageLength.Unseen(runs);
        return [.. names.Zip(groups, (name, ownRuns) => new SetSample(name, ownRuns) { UnseenOutage = outage })];
    }

    /// <summary>
    /// The assumed length of an outage too rare to occur in these runs, estimated from all sets of the scenario.
    /// </summary>
    internal double? UnseenOutage { get; private init; }

    /// <summary>A metric's value in each run that measured it.</summary>
    public IReadOnlyList<CensoredValue> Values(string metric) =>
        [.. RunsWithValue(metric).Select(entry => entry.Value)];

    /// <summary>
    /// The largest per-run value that confidence intervals assume for a metric of the observation window. Times and
    /// counts have no useful bound, so it is approximated from the observed maximum, the planned execution pause or the
    /// assumed outage length. Their intervals are therefore approximate.
    /// </summary>
    internal double Ceiling(MetricDefinition metric)
    {
        if (RulesOut(metric)) return 0;
        if (HaltEstimator.Ceiling(this, metric) is { } capped) return capped;
        double[] values = [.. Values(metric.Name).Select(value => value.Value)];
        if (metric == WindowMetrics.Downtime)
            return OutageLength.Ceiling(values, UnseenOutage ?? OutageLength.Unseen(Runs));
        return values.Append(MinCeiling(metric)).Max();
    }

    /// <summary>Whether a metric is zero by construction in every run.</summary>
    internal bool RulesOut(MetricDefinition metric) =>
        Runs.All(run => run.ZeroByConstruction?.Contains(metric.Name) == true);

    /// <summary>The number of execution nodes; null if it is not stored.</summary>
    internal int? ExecutionNodes => Runs.Max(run => run.WindowExtent?.ExecutionNodes);

    /// <summary>How many execution nodes can diverge in each run, if the plan rules that out for the others; otherwise
    /// null.</summary>
    internal int? ExposableNodeCount { get; } =
        ExposableNodes.CommonCount(Runs.Where(run => run.WindowExtent is not null).Select(run => run.ExposableNodes));

    /// <summary>A metric's value if all <see cref="ExposableNodeCount"/> nodes diverge; null if they do not limit
    /// it.</summary>
    internal double? PlannedLimit(string metric)
    {
        if (ExposableNodeCount is not { } nodes) return null;
        if (ExposureMetrics.IsCount(metric)) return nodes;
        return metric == WindowMetrics.DivergedExecutionShare.Name
            ? (double)nodes / ExecutionNodes
            : null;
    }

    private double AtWorst(Measurement run, string metric, CensoredValue value) => value.Censoring is CensoringKind.None
        ? value.Value
        : ExposableNodes.Limited(value.Value, CensoredValues.AtWorst(run, metric, value), PlannedLimit(metric));

    private double MinCeiling(MetricDefinition metric)
    {
        if (PlannedLimit(metric.Name) is { } limit) return limit;
        if (ExposureMetrics.IsCount(metric.Name)) return ExecutionNodes ?? 1;
        if (metric == WindowMetrics.ExecutionPause) return Runs.Max(run => run.PlannedPause) ?? TypicalPauseSeconds;
        if (metric != WindowMetrics.FinalizationStall) return 1;
        return Runs.Max(LivenessValues.WorstStall) ?? TypicalPauseSeconds;
    }

    /// <summary>A metric's value in every run, with each censored one replaced by its worst case.</summary>
    internal double[] AtWorst(string metric) =>
        [.. RunsWithValue(metric).Select(entry => AtWorst(entry.Run, metric, entry.Value))];

    public int CommonSeeds(SetSample other) =>
        Runs.Select(run => run.Key.Seed).Intersect(other.Runs.Select(run => run.Key.Seed)).Count();

    /// <summary>Pairs two sets' values by seed, where both measured the metric.</summary>
    public IReadOnlyList<Pair> Pairs(SetSample other, string metric)
    {
        if (RateMetrics.IsRate(metric)) return PairedRates.Of(this, other, metric).Pairs;
        var bySeed = other.RunsWithValue(metric).ToDictionary(entry => entry.Run.Key.Seed);
        var pairs = new List<Pair>();
        foreach ((Measurement run, CensoredValue value) in RunsWithValue(metric))
        {
            if (!bySeed.TryGetValue(run.Key.Seed, out (Measurement Run, CensoredValue Value) paired)) continue;
            bool isSameRun = run.Digest is { } digest && digest == paired.Run.Digest
                && (metric != WindowMetrics.Downtime.Name || HaveSameWeightedRuns(run, paired.Run));
            // Identical runs cannot differ, so their censoring is dropped.
            (CensoredValue ownValue, CensoredValue otherValue) =
                isSameRun ? (value.Value, paired.Value.Value) : (value, paired.Value);
            ownValue = EndlessQuantiles.RaisedAbove(otherValue, ownValue, run, metric);
            otherValue = EndlessQuantiles.RaisedAbove(ownValue, otherValue, paired.Run, metric);
            pairs.Add(new Pair(ownValue, otherValue, isSameRun)
            {
                AtWorst = (AtWorst(run, metric, ownValue), other.AtWorst(paired.Run, metric, otherValue)),
            });
        }

        return pairs;
    }

    private static bool HaveSameWeightedRuns(Measurement run, Measurement other) =>
        run.WeightedRuns.Select(weighted => weighted.Run.Digest)
            .SequenceEqual(other.WeightedRuns.Select(weighted => weighted.Run.Digest));

    private IEnumerable<(Measurement Run, CensoredValue Value)> RunsWithValue(string metric) =>
        !RunPeriods.IsMetricByPeriod(metric) ? valuesByMetric[metric]
        : from run in Runs
          let value = CensoredValues.Find(run, metric)
          where value is not null
          select (run, value.Value);

    private static string DuplicateRunMessage(RunKey key) => string.Create(
        CultureInfo.InvariantCulture, $"Set {key.Set} has two runs under seed {key.Seed}.");
}

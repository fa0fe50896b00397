using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Measures;

/// <summary>Which run: the same seed in two sets of one scenario met the same network.</summary>
public readonly record struct RunKey(string Scenario, string Set, ulong Seed);

/// <summary>One measured figure, in the unit of its definition.</summary>
/// <param name="Name">The metric.</param>
/// <param name="Value">The figure, or the bound that the end of the run left.</param>
/// <param name="Bound">Whether it is one.</param>
public readonly record struct MetricValue(string Name, double Value, Bound Bound = Bound.None)
{
    public Bounded Number => new(Value, Bound);
}

/// <summary>What a run was measured to be. A figure that could not be measured is absent, never 0.</summary>
/// <param name="Key">Which run.</param>
/// <param name="Values">The measured figures, in the order of the catalogue.</param>
/// <param name="Finality">Publication to finality over (block, node).</param>
/// <param name="Views">The course of the run.</param>
public sealed record Measurement(
    RunKey Key, IReadOnlyList<MetricValue> Values, DurationHistogram Finality, ViewSeries Views)
{
    /// <summary>The run's fingerprint, if the caller has one to put on record.</summary>
    public string? Digest { get; init; }

    /// <summary>How the chain stood still at the end of the run; null if it did not.</summary>
    public Halt? Halted { get; init; }

    /// <summary>Since when nothing was sealed, if the chain went on without seals to the end; otherwise null.</summary>
    public SimTime? UnsealedSince { get; init; }

    /// <summary>When a second block of one height became final, as more nodes were at fault than the protocol
    /// tolerates; otherwise null.</summary>
    public SimTime? ForkedSince { get; init; }

    /// <summary>Its outages that ended; null without one, and in records of releases before 0.4.0.</summary>
    public EndedOutages? Outages { get; init; }

    /// <summary>The first gossip mesh that stayed split; null if none did.</summary>
    public SplitMesh? SplitMesh { get; init; }

    /// <summary>The first message that was too large for gossip; null if none was.</summary>
    public OversizedMessage? Oversized { get; init; }

    /// <summary>Every process in order of its start, in runs with an upgrade.</summary>
    public IReadOnlyList<ProcessStart> Starts { get; init; } = [];

    /// <summary>How the network went through its upgrade; null in runs without one.</summary>
    public UpgradeCourse? Upgrade { get; init; }

    /// <summary>The cases that divergence rates count; null without an upgrade, and in records of earlier releases.
    /// </summary>
    public DivergenceLog? Divergence { get; init; }

    /// <summary>The finality latency of transactions in milliseconds at each of <see cref="LatencyShares"/>, up to the
    /// first quantile that is censored. Empty in records of earlier releases.</summary>
    public IReadOnlyList<int> LatencyQuantiles { get; init; } = [];

    /// <summary>The blocks that a run without a pipeline finalized; null for other runs, and in records of earlier
    /// releases.</summary>
    public long? FinalizedBlocks { get; init; }

    /// <summary>Hashes of the answers of a user's rules; null without such a rule, and in shards.</summary>
    public string? RuleAnswers { get; init; }

    /// <summary>The factor of its time compression, 1 for none; null unless the caller has set it from the plan.
    /// </summary>
    public int? CompressionFactor { get; init; }

    /// <summary>The window metrics that its plan holds at 0; null if it was not measured by window metrics.</summary>
    internal IReadOnlyList<string>? RuledOut { get; init; }

    /// <summary>The length of its window and the size of its network, which bound durations and counts of nodes; null
    /// if they are unknown.</summary>
    internal (double Seconds, int Nodes)? Extent { get; init; }

    /// <summary>The seconds for which its plan pauses execution if nodes wait for their operators; null if unknown.
    /// </summary>
    internal double? PlannedPause { get; init; }

    /// <summary>The seconds that an outage would last on average by its plan; null if unknown.</summary>
    internal double? PlannedOutage { get; init; }

    /// <summary>The runs whose weighted sum is its expected downtime, itself first; empty without chances.</summary>
    internal IReadOnlyList<WeightedRun> Terms { get; init; } = [];

    /// <summary>The shares of transactions for which a run keeps the latency.</summary>
    internal static IReadOnlyList<double> LatencyShares { get; } =
        [0.001, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.85, 0.9, 0.93, 0.95, 0.97, 0.98, 0.99];

    /// <summary>A figure by name, or null if it was not measured; a bound reads like a figure here.</summary>
    public double? this[string name] => Find(name)?.Value;

    /// <summary>A figure by name with what is known of it, or null if it was not measured.</summary>
    public Bounded? Find(string name)
    {
        foreach (MetricValue value in Values)
        {
            if (string.Equals(value.Name, name, StringComparison.Ordinal)) return value.Number;
        }

        return null;
    }
}

/// <summary>Measures one run by some metrics.</summary>
public interface IMeter
{
    /// <summary>A node of any role states something.</summary>
    void On(in TraceEvent entry);

    /// <summary>The run is over.</summary>
    void End(SimTime at)
    {
    }

    /// <summary>Writes down what was measured.</summary>
    /// <param name="sheet">Takes the figures.</param>
    /// <param name="end">When the run ended.</param>
    /// <param name="result">The run's counts of messages; null if nobody has them.</param>
    void Report(MetricSheet sheet, SimTime end, RunResult? result);
}

/// <summary>A kind of meter.</summary>
/// <param name="Metrics">What it measures, in the order of reports.</param>
/// <param name="Begin">Begins to measure a run with so many views of warm-up.</param>
public sealed record MeterKind(IReadOnlyList<MetricDefinition> Metrics, Func<RunSpec, ulong, IMeter> Begin)
{
    /// <summary>What a run must have for any of these figures; null for nothing.</summary>
    public Requirement? Needs { get; init; }

    /// <summary>Which of the <see cref="FrequentNotices"/> it needs; null for all. It hears all other notices.
    /// </summary>
    public IReadOnlyList<Type>? Frequent { get; init; }
}

/// <summary>The figures of one run while they are being written down.</summary>
public sealed class MetricSheet
{
    private readonly Dictionary<MetricDefinition, Bounded> values = new(ReferenceEqualityComparer.Instance);

    /// <summary>Writes a figure down; null and values that are not finite count as not measured.</summary>
    public void Put(MetricDefinition metric, Bounded? value)
    {
        if (value is { } known && double.IsFinite(known.Value)) values[metric] = known;
    }

    /// <summary>Figures that grow with the length of the run are bounds: a longer run has larger ones.</summary>
    public void Grows(IEnumerable<MetricDefinition> metrics)
    {
        foreach (MetricDefinition metric in metrics)
            if (values.TryGetValue(metric, out Bounded value)) values[metric] = value with { Bound = Bound.AtLeast };
    }

    /// <summary>What was measured of the metrics, in their order.</summary>
    /// <param name="metrics">The metrics.</param>
    /// <param name="isHalted">Whether the chain had stopped. What is not measured up to the end of the run then tells
    /// of the time before only, and the truth may be worse by anything.</param>
    /// <param name="isGivenUp">Whether the run ended for that reason. A longer one would then be worse by every metric.
    /// </param>
    /// <exception cref="KeyNotFoundException">A figure of another metric was written down.</exception>
    public IReadOnlyList<MetricValue> Measured(
        IReadOnlyList<MetricDefinition> metrics, bool isHalted = false, bool isGivenUp = false)
    {
        MetricValue[] measured = [.. metrics.Where(values.ContainsKey).Select(metric =>
        {
            (double value, Bound bound) = values[metric];
            bool isOpen = isGivenUp || (isHalted && metric.Unfinished != Unfinished.UpToTheEnd);
            return new MetricValue(metric.Name, value,
                isOpen && bound == Bound.None ? metric.Criterion.OrWorse : bound);
        })];
        return measured.Length == values.Count
            ? measured
            : throw new KeyNotFoundException(values.Keys.First(metric => !metrics.Contains(metric)).Name);
    }
}

/// <summary>A chain that decided nothing more when its run ended.</summary>
/// <param name="Since">When the last block became final.</param>
/// <param name="Timeout">The timeout that its nodes waited for, if it may go on after it; null if no timeout brings
/// it back.</param>
public readonly record struct Halt(SimTime Since, SimDuration? Timeout);

/// <summary>A time in which something was not as usual.</summary>
/// <param name="From">When it began.</param>
/// <param name="Until">When it was over; null if it was not when the run ended.</param>
public readonly record struct Outage(SimTime From, SimTime? Until)
{
    /// <summary>The same times in order, those that touch each other as one.</summary>
    public static IReadOnlyList<Outage> Union(IEnumerable<Outage> outages)
    {
        List<Outage> union = [];
        foreach (Outage next in outages.OrderBy(outage => outage.From))
        {
            if (union.Count == 0 || union[^1].Until < next.From) union.Add(next);
            else if (union[^1].Until is { } until && !(next.Until <= until))
                union[^1] = union[^1] with { Until = next.Until };
        }

        return union;
    }

    /// <summary>How long they lasted together, in seconds: at least so long if one was not over at the end of the run.
    /// </summary>
    public static Bounded Total(IReadOnlyList<Outage> outages, SimTime end) => new(
        outages.Sum(outage => ((outage.Until ?? end) - outage.From).TotalSeconds),
        outages.Any(outage => outage.Until is null) ? Bound.AtLeast : Bound.None);
}

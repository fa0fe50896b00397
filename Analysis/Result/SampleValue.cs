using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

internal enum SampleStatistic : byte
{
    Median,

    /// <summary>The value of the worst run.</summary>
    Worst,
}

/// <summary>A number of one set and condition, with the runs' values behind it.</summary>
/// <param name="Unit">Null for a count.</param>
internal sealed record SampleValue(
    OutcomeValue Name, SampleStatistic Statistic, double Value, CensoringKind Bound, string? Unit)
{
    /// <summary>The minimum relative gap for comparing ranges. With few seeds, closer ranges can be disjoint by
    /// chance.</summary>
    private const double MinChange = 0.1;

    /// <summary>About the equivalence margin of a latency, as a share.</summary>
    private const double MinPairedChange = 0.02;

    /// <summary>The metric that has it in the data files, with its period; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Metric { get; init; }

    /// <summary>The waits without an end, if the median or the longest wait falls on one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EndlessWaits? Never { get; init; }

    /// <summary>The runs that have a value.</summary>
    public int Runs => ByRun.Count;

    /// <summary>The run with the largest value.</summary>
    public RunKey WorstRun => ByRun.MaxBy(run => run.Value.Value).Run;

    internal IReadOnlyList<(RunKey Run, CensoredValue Value)> ByRun { get; private init; } = [];

    /// <summary>The median of a metric; null unless at least half of the seeds have a value.</summary>
    public static SampleValue? MedianOf(OutcomeValue name, ScopedRuns sample, string metric) =>
        MedianOf(name, sample, run => CensoredValues.Find(run, metric), metric);

    /// <summary>The median of a computed time; null unless at least half of the seeds have one.</summary>
    public static SampleValue? MedianOf(OutcomeValue name, ScopedRuns sample, Func<Measurement, CensoredValue?> valueOf,
        string? metric = null)
    {
        (RunKey Run, CensoredValue Value)[] values = [.. Read(sample.Runs, valueOf).DistinctBy(run => run.Run.Seed)];
        if (2 * values.Length < sample.Runs.DistinctBy(run => run.Key.Seed).Count()) return null;
        Estimate? median = EndlessQuantiles.MarkIfEndless(
            Median.Compute([.. values.Select(run => run.Value)], "s"), sample.Runs, metric ?? "");
        if (median is null) return null;
        string? unit = metric is null ? "s" : Metrics.MetricCatalogue.Named(metric).Unit;
        return new(name, SampleStatistic.Median, median.Value, median.Censoring, unit)
        { Metric = metric, Never = median.EndlessWaits, ByRun = values };
    }

    /// <summary>The largest value of some runs; null if none has one. If any is censored, that one might be the
    /// largest, so the result is a lower bound.</summary>
    public static SampleValue? WorstOf(OutcomeValue name, IEnumerable<Measurement> runs,
        Func<Measurement, CensoredValue?> valueOf, string? unit = null, string? metric = null)
    {
        (RunKey Run, CensoredValue Value)[] values = [.. Read(runs, valueOf)];
        if (values is []) return null;
        bool isExact = values.All(run => run.Value.Censoring is CensoringKind.None);
        return new(name, SampleStatistic.Worst, values.Max(run => run.Value.Value),
            isExact ? CensoringKind.None : CensoringKind.AtLeast, unit)
        { Metric = metric, ByRun = values };
    }

    /// <summary>Whether it is clearly larger than another: all its runs exceed all of the other's, or the CI of the
    /// paired change lies above <see cref="MinPairedChange"/>.</summary>
    public bool Exceeds(SampleValue other)
    {
        if (Value <= other.Value) return false;
        double magnitude = Math.Abs(other.Value);
        bool isFar = Value - other.Value > MinChange * magnitude;
        if (isFar && ByRun.Min(run => run.Value.Value) > other.ByRun.Max(run => run.Value.Value)) return true;
        double[] changes = [.. ByRun.Join(other.ByRun, own => own.Run.Seed, theirs => theirs.Run.Seed,
            (own, theirs) => own.Value.Value - theirs.Value.Value)];
        return Median.Compute(changes, "s") is { HasInterval: true, Low: var lowestChange }
            && lowestChange > MinPairedChange * magnitude;
    }

    private static IEnumerable<(RunKey Run, CensoredValue Value)> Read(
        IEnumerable<Measurement> runs, Func<Measurement, CensoredValue?> valueOf) =>
        from run in runs
        let value = valueOf(run)
        where value is not null
        select (run.Key, value.Value);
}

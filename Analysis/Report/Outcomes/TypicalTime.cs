using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>A time in the runs of one set and condition, as their median.</summary>
/// <param name="Metric">Its name in the data files, with its period.</param>
internal sealed record TypicalTime(ScopedRuns Sample, string Metric, Figure Median, Dictionary<ulong, double> BySeed)
{
    /// <summary>With few seeds, chance sets the ranges of closer times apart.</summary>
    private const double LeastFactor = 1.1;

    /// <summary>Chance sets the p99 of a short period much further apart.</summary>
    private const double NoisyFactor = 2;

    /// <summary>About the equivalence margin of a latency, as a share.</summary>
    private const double LeastPairedChange = 0.02;

    private bool IsNoisy => BySeed.Count < Statistics.Median.Fewest && PeriodMetrics.Find(Metric) is { Level: > 0.5 };

    /// <summary>Null unless at least half of the runs have a value.</summary>
    public static TypicalTime? Read(ScopedRuns sample, string metric, Func<Measurement, Bounded?>? valueOf = null)
    {
        valueOf ??= run => CensoredValues.Find(run, metric);
        Dictionary<ulong, Bounded> values = sample.Runs.Where(run => valueOf(run) is not null)
            .ToDictionary(run => run.Key.Seed, run => valueOf(run)!.Value);
        if (2 * values.Count < sample.Runs.Count) return null;
        Estimate median = EndlessQuantiles.Marked(Statistics.Median.Of([.. values.Values], "s"), sample.Runs, metric)!;
        Notation notation = median.Value < 9.99 ? Notation.WithDecimals(2, " s") : Notation.ForDuration(median.Value);
        return new(sample, metric, new Figure(median.Value, notation, median.Bound) { Never = median.Never },
            values.ToDictionary(one => one.Key, one => one.Value.Value));
    }

    public bool IsNear(TypicalTime other) =>
        Median.Value <= LeastFactor * other.Median.Value && other.Median.Value <= LeastFactor * Median.Value;

    /// <summary>Whether it is clearly longer: the ranges of the runs are apart, or the paired change has a direction.
    /// </summary>
    public bool Exceeds(TypicalTime other)
    {
        // The true value of a lower bound may be any longer one.
        if (other.Median.Bound is not Bound.None || Median.Value <= other.Median.Value) return false;
        bool isFar =
            IsNoisy && other.Sample != Sample ? Median.Value > NoisyFactor * other.Median.Value : !IsNear(other);
        if (isFar && BySeed.Values.Min() > other.BySeed.Values.Max()) return true;
        double[] changes =
            [.. BySeed.Keys.Intersect(other.BySeed.Keys).Select(seed => BySeed[seed] - other.BySeed[seed])];
        return Statistics.Median.Of(changes, "s") is { HasInterval: true, Low: var least }
            && least > LeastPairedChange * other.Median.Value && !Median.Words.Equals(other.Median.Words);
    }

    /// <summary>Groups the times that are not clearly apart, the longest first. Bounds join no exact value.</summary>
    public static List<List<TypicalTime>> Grouped(IEnumerable<TypicalTime> all) => Outcomes.Grouped(
        all.OrderByDescending(one => one.Median.Value),
        (top, one) => top.Exceeds(one) || top.Median.Bound != one.Median.Bound);

    /// <summary>One value for times that are not clearly apart.</summary>
    public static Prose InWords(IEnumerable<TypicalTime> same, string ifNear = "about ")
    {
        TypicalTime low = same.MinBy(one => one.Median.Value)!, high = same.MaxBy(one => one.Median.Value)!;
        if (low.Median.Words.Equals(high.Median.Words)) return high.Median.Words;
        bool isExact = same.All(one => one.Median.Bound is Bound.None);
        if (isExact && low.IsNear(high)) return Say($"{ifNear}{high.Median}");
        return Say($"between {low.Median} and {high.Median}");
    }
}

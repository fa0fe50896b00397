using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>A time in the runs of one set and condition, as their median.</summary>
/// <param name="Metric">Its name in the data files, with its period; empty for none.</param>
internal sealed record TypicalTime(ScopedRuns Sample, string Metric,
    FormattedValue Median, Dictionary<ulong, double> BySeed)
{
    /// <summary>The minimum relative gap for comparing ranges. With few seeds, closer ranges can be disjoint by
    /// chance.</summary>
    private const double MinChange = 0.1;

    /// <summary>About the equivalence margin of a latency, as a share.</summary>
    private const double MinPairedChange = 0.02;

    /// <summary>The median of a metric, or of a computed value; null unless at least half of the seeds have
    /// one.</summary>
    public static TypicalTime? Read(ScopedRuns sample, string metric, Func<Measurement, CensoredValue?>? valueOf = null)
    {
        valueOf ??= run => CensoredValues.Find(run, metric);
        Dictionary<ulong, CensoredValue> values = sample.Runs.Where(run => valueOf(run) is not null)
            .DistinctBy(run => run.Key.Seed).ToDictionary(run => run.Key.Seed, run => valueOf(run)!.Value);
        if (2 * values.Count < sample.Runs.DistinctBy(run => run.Key.Seed).Count()) return null;
        Estimate median =
            EndlessQuantiles.MarkIfEndless(Statistics.Median.Compute([.. values.Values], "s"), sample.Runs, metric)!;
        double magnitude = Math.Abs(median.Value);
        int decimals = magnitude < 5 ? 2 : 1;
        Notation notation = magnitude < 9.95 ? Notation.WithDecimals(decimals, " s") : Notation.ForDuration(magnitude);
        return new(sample, metric,
            new FormattedValue(median.Value, notation, median.Censoring) { EndlessWaits = median.EndlessWaits },
            values.ToDictionary(value => value.Key, value => value.Value.Value));
    }

    /// <summary>Whether it is clearly longer than another: all its runs are longer than all of the other's, or the CI
    /// of the paired change lies above <see cref="MinPairedChange"/>.</summary>
    public bool Exceeds(TypicalTime other)
    {
        if (Median.Value <= other.Median.Value || Median.Words.Equals(other.Median.Words)) return false;
        double magnitude = Math.Abs(other.Median.Value);
        bool isFar = Median.Value - other.Median.Value > MinChange * magnitude;
        if (isFar && BySeed.Values.Min() > other.BySeed.Values.Max()) return true;
        double[] changes =
            [.. BySeed.Keys.Intersect(other.BySeed.Keys).Select(seed => BySeed[seed] - other.BySeed[seed])];
        return Statistics.Median.Compute(changes, "s") is { HasInterval: true, Low: var lowestChange }
            && lowestChange > MinPairedChange * magnitude;
    }

    /// <summary>A fact for each time. Those that are not clearly apart share a grade, but a bound joins no exact value.
    /// </summary>
    /// <param name="say">Words the typical time of alike facts.</param>
    public static Fact[] ToFacts(IEnumerable<TypicalTime> times, string topic,
        string? superlative, Func<RichText, RichText> say)
    {
        var longestFirst =
            times.Where(time => time.Median.EndlessWaits is null).OrderByDescending(time => time.Median.Value);
        List<List<TypicalTime>> grades = Outcomes.GroupNeighbours(longestFirst, StartsNewGrade);
        return [.. grades.SelectMany((same, grade) => same.Select(time => ToFact(time, grade)))];

        static bool StartsNewGrade(TypicalTime top, TypicalTime time) =>
            top.Exceeds(time) || top.Median.Censoring != time.Median.Censoring
            || top.Median.Value > HarmFindings.DistinctSizeRatio * Math.Abs(time.Median.Value) + 1;

        Fact ToFact(TypicalTime time, int grade) => new(time.Sample.Scope, topic, alike => say(Fact.SayTypical(alike)))
        {
            Superlative = superlative,
            Size = time.Median,
            Grade = grade,
            Metric = time.Metric is "" ? null : time.Metric,
        };
    }
}

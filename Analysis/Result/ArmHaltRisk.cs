using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>One set's halt risk under one condition. It is estimated from each run's count of <em>critical chunks</em>,
/// which would halt the chain if the release changed their result. So it holds for any <em>share</em> of changed
/// chunks.</summary>
/// <param name="Halts">The runs that halted at the scenario's own share. The arm <see cref="ByChance"/> has the base
/// case's halts.</param>
public sealed record ArmHaltRisk(string Set, string Condition, RateResult Halts)
{
    /// <summary>The <see cref="Condition"/> of the arm that averages the conditions, each weighted by its
    /// chance.</summary>
    internal const string ByChance = "weighted by chance";

    /// <summary>Why critical chunks cannot give the risk, so that it is only the share of halted runs; null if they
    /// can.</summary>
    public string? DirectBecause { get; init; }

    /// <summary>The mean number of critical chunks.</summary>
    public double? CriticalChunks { get; init; }

    /// <summary>The most critical chunks that the confidence intervals allow a run. It is an assumption.</summary>
    public int? MostCriticalChunks { get; init; }

    /// <summary>The assumed length of a halt; null without a recovery.</summary>
    public double? OutageSeconds { get; init; }

    /// <summary>The estimates at the scenario's own share.</summary>
    public ShareRisk? AsWritten { get; init; }

    /// <summary>The estimates from 0.01% to 100% of chunks; empty for direct runs.</summary>
    public IReadOnlyList<ShareRisk> ByShare { get; init; } = [];

    /// <summary>The sets with more critical chunks in most runs, by paired sign tests at a family-wise 5%.</summary>
    public IReadOnlyList<string> SaferThan { get; init; } = [];

    internal SetSample Runs { get; private init; } = new(Set, []);

    /// <summary>Whether the arm's value of a metric comes from critical chunks.</summary>
    internal bool HasEstimateOf(string metric) =>
        Runs.Runs is [var run, ..] && run.Risk.Estimate(MetricCatalogue.Named(metric)) is not null;

    /// <summary>The estimates at any share; only for an arm without <see cref="DirectBecause"/>.</summary>
    internal ShareRisk EstimateAt(double share)
    {
        SetSample set = HaltEstimator.AtShare(Runs, share);
        return new ShareRisk(share, Mean(WindowMetrics.HaltRisk)!, Mean(WindowMetrics.Downtime));

        IntervalEstimate? Mean(MetricDefinition metric) =>
            IntervalEstimate.Of(SetEstimate.Of(set, metric).Estimate, metric);
    }

    /// <summary>Averages this arm, a set's base case, with the set's conditions by their chances; null unless all have
    /// an estimate.</summary>
    internal ArmHaltRisk? WeightByChance(SetSample set)
    {
        RiskBasis.Weighted[] seeds = [.. set.Runs.Select(HaltEstimator.WeightedOf).OfType<RiskBasis.Weighted>()];
        if (seeds.Length < set.Runs.Count) return null;
        ArmHaltRisk arm = this with
        {
            Condition = ByChance,
            Runs = new SetSample(Set, [.. Runs.Runs.Zip(seeds, (run, seed) => run with { Risk = seed })]),
            CriticalChunks = seeds.Average(seed => seed.Terms.Sum(term => term.Chance * term.Run.Critical)),
            MostCriticalChunks =
                HaltEstimator.MaxCriticalChunks([.. seeds.SelectMany(seed => seed.Terms, (_, term) => term.Run)]),
            SaferThan = [],
        };
        return arm with
        {
            AsWritten = arm.EstimateAt(AsWritten!.Share),
            ByShare = [.. HaltRiskResult.ListedShares.Select(arm.EstimateAt)],
        };
    }

    internal static ArmHaltRisk Of(SetSample set, VariantComparison variant)
    {
        int halted = set.Runs.Count(run => run[WindowMetrics.Halted.Name] > 0);
        IntervalEstimate? haltedShare = IntervalEstimate.OfShare(Proportion.Exact(halted, set.Runs.Count));
        ArmHaltRisk arm = new(set.Name, variant.Name, new RateResult(halted, set.Runs.Count, haltedShare));
        if (set.Runs.FirstOrDefault(run => run.Risk is not RiskBasis.Counted) is { } direct)
            return arm with { DirectBecause = (direct.Risk as RiskBasis.Direct)?.Reason ?? "forks" };
        RiskBasis.Counted[] runs = [.. set.Runs.Select(run => (RiskBasis.Counted)run.Risk!)];
        SetSample[] allSets = variant.Judged.Samples;
        arm = arm with { Runs = new SetSample(set.Name, ScopedRuns.Group(set.Runs, null).Single().Runs) };
        return arm with
        {
            CriticalChunks = runs.Average(run => run.Critical),
            MostCriticalChunks = HaltEstimator.MaxCriticalChunks(runs),
            OutageSeconds = runs[0].OutageSeconds,
            AsWritten = arm.EstimateAt(runs[0].Share),
            ByShare = [.. HaltRiskResult.ListedShares.Select(arm.EstimateAt)],
            SaferThan = [.. allSets.Where(IsRiskier).Select(other => other.Name)],
        };

        bool IsRiskier(SetSample other)
        {
            IReadOnlyList<Pair> pairs = set.Pairs(other, Metrics.CriticalChunks.CriticalCount.Name);
            int fewer = pairs.Count(pair => pair.This.Value < pair.Other.Value);
            // The sign test's e-value must pass Bonferroni's threshold for all pairs of arms.
            double armPairs = allSets.Length * (allSets.Length - 1) / 2.0;
            return 2 * fewer > pairs.Count
                && SequentialTest.SignEvidence(pairs.Count, fewer) * EquivalenceTest.Alpha >= armPairs;
        }
    }
}

using System.Runtime.CompilerServices;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Result;

/// <summary>The finding that a set's mean share of refused and lost transactions exceeds a rival's under the same
/// condition.</summary>
/// <param name="P">The p-value of the paired t test.</param>
/// <param name="IsOverTwice">Whether the set's share is over twice the rival's.</param>
internal sealed record ExcessLoss(ScopedRuns Own, ScopedRuns Rival, double P, bool IsOverTwice)
{
    /// <summary>A smaller difference between the shares counts against no set.</summary>
    private const double Margin = 0.001;

    /// <summary>A cache, as the significance of each loss depends on all tests of its study.</summary>
    private static readonly ConditionalWeakTable<IReadOnlyList<ScopedRuns>, ILookup<FindingScope, ExcessLoss>>
        LossesByStudy =
        [];

    public bool IsSignificant { get; private init; }

    public static IEnumerable<ExcessLoss> Find(IReadOnlyList<ScopedRuns> study, ScopedRuns sample) =>
        LossesByStudy.GetValue(study, TestAll)[sample.Scope];

    /// <summary>Compares every set that loses transactions with every rival, and marks the significant excesses by the
    /// Benjamini-Hochberg procedure. Bonferroni's would miss the real losses of a sweep with few seeds; if all losses
    /// are equal, the two are equally strict.</summary>
    private static ILookup<FindingScope, ExcessLoss> TestAll(IReadOnlyList<ScopedRuns> study)
    {
        ExcessLoss?[] comparisons =
        [
            .. from sample in study
               where sample.Runs.Any(run => FailedShare(run) > Margin)
               from rival in study
               where rival.Scope.Set != sample.Scope.Set
                   && rival.Scope with { Set = sample.Scope.Set } == sample.Scope
               select Compare(sample, rival),
        ];
        ExcessLoss[] byP = [.. comparisons.OfType<ExcessLoss>().OrderBy(loss => loss.P)];
        double alphaPerRank = (1 - Estimate.Confidence) / comparisons.Length;
        int significantCount = byP.Length;
        while (significantCount > 0 && byP[significantCount - 1].P > significantCount * alphaPerRank)
            significantCount--;
        return byP.Select((loss, rank) => loss with { IsSignificant = rank < significantCount })
            .ToLookup(loss => loss.Own.Scope);
    }

    /// <summary>A sample's excess over a rival, paired by seed; null unless its mean is beyond the margin.</summary>
    private static ExcessLoss? Compare(ScopedRuns sample, ScopedRuns rival)
    {
        double[] excess = [.. sample.Runs.Join(rival.Runs, run => run.Key.Seed, run => run.Key.Seed,
            (run, other) => FailedShare(run) - FailedShare(other)).OfType<double>()];
        if (excess is [] || excess.Average() <= Margin) return null;
        return new ExcessLoss(sample, rival, PairedTTestP(excess),
            IsOverTwice: 2 * excess.Average() > sample.Runs.Average(FailedShare));
    }

    private static double PairedTTestP(double[] excess)
    {
        int n = excess.Length;
        if (n == 1) return 1;
        double mean = excess.Average();
        double standardError = Math.Sqrt(excess.Sum(value => (value - mean) * (value - mean)) / (n - 1) / n);
        return standardError == 0 ? 0 : 2 * StudentT.CDF(0, 1, n - 1, -mean / standardError);
    }

    private static double? FailedShare(Measurement run) =>
        run is { Health.Fates: { Submitted: > 0 } fates, ForkedSince: null } ? fates.FailedShare : null;
}

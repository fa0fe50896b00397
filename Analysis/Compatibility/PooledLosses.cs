using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The thresholds of unsealed transactions for records of releases before 0.12.0. Replaced by
/// <see cref="LossSymptom"/>, which needs no other run.</summary>
internal static class PooledLosses
{
    /// <summary>Larger shares are a symptom: as a set's mean, and in one run.</summary>
    private const double OfSet = 0.1, OfRun = 0.2;

    public static bool AreMany(IReadOnlyList<Measurement> set) =>
        set.Average(run => RecordedHealth.Of(run).UnsealedShare) > OfSet;

    public static bool IsSymptom(Health health, bool setLosesMany) =>
        health.UnsealedShare > (setLosesMany ? OfSet : OfRun);
}

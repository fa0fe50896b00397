using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Result;

/// <summary>A row of <c>all-runs.csv</c>.</summary>
/// <param name="Key">The run's key. Its scenario name includes any condition or model variant, as in
/// <c>name@condition</c>.</param>
/// <param name="Run">Null if the run has no result.</param>
internal sealed record RunRow(RunKey Key, Measurement? Run)
{
    /// <summary>The run's inputs; null if its plan is not stored.</summary>
    public RunSpec? Spec { get; init; }

    public IReadOnlyList<FactorLevel> Factors { get; init; } = [];

    /// <summary>The stage of a <c>tune</c> search; null outside one.</summary>
    public string? Phase { get; init; }

    /// <summary>Whether the run has no result because more nodes were faulty than the protocol tolerates.</summary>
    public bool IsViolation { get; init; }

    /// <summary>The simulated seconds until the run ended.</summary>
    public double? LengthSeconds { get; init; }

    /// <summary>The probability of the run's condition.</summary>
    public double? Chance { get; init; }

    /// <summary>The run's stratum and weight in a study of a rare cause; otherwise null.</summary>
    public RunWeight? StratumWeight { get; init; }

    /// <summary>Whether the seed was not chosen by its stratum; null unless the study has such seeds.</summary>
    public bool? IsInRandomSample { get; init; }

    /// <summary>The run as the divergence rates count it; null if none does.</summary>
    public CountedRun? Counted { get; init; }
}

/// <summary>The share of all upgrades that a run of a stratum represents.</summary>
/// <param name="IsAttributed">Whether a node diverged after the rare event under study.</param>
internal sealed record RunWeight(RunKey Run, StratumSample Sample, double Weight, bool HasDiverged, bool IsAttributed)
{
    public static IEnumerable<RunWeight> AllIn(RareCauseResult result) =>
        from sample in result.Samples
        let diverged = sample.Result.Arms.SelectMany(arm => arm.Cases)
            .Where(windowed => windowed.DivergedInWindow).ToLookup(windowed => windowed.Run)
        from set in sample.Runs.GroupBy(run => run.Set)
        let weight = result.WeightOf(sample) / set.Count()
        from run in set
        select new RunWeight(run, sample, weight, diverged.Contains(run), diverged[run].Any(result.IsAttributed));
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Result;

/// <summary>A row of <c>all-runs.csv</c>.</summary>
/// <param name="Key">Its scenario has the suffix of any condition or model variant.</param>
/// <param name="Run">Null if the run has no result.</param>
internal sealed record RunRow(RunKey Key, Measurement? Run)
{
    /// <summary>Null if the plan is not stored.</summary>
    public RunSpec? Spec { get; init; }

    public IReadOnlyList<FactorLevel> Factors { get; init; } = [];

    /// <summary>The stage of a <c>tune</c> search; null outside one.</summary>
    public string? Phase { get; init; }

    /// <summary>Whether the run has no result because more nodes were faulty than the protocol tolerates.</summary>
    public bool IsViolation { get; init; }

    /// <summary>The simulated seconds until the run ended.</summary>
    public double? Length { get; init; }

    /// <summary>The probability of the run's condition.</summary>
    public double? Chance { get; init; }

    /// <summary>The run's part in a study of a rare cause.</summary>
    public RunWeight? Weighted { get; init; }

    /// <summary>Whether the seed was not chosen by its stratum; null unless the study has such seeds.</summary>
    public bool? IsOrdinary { get; init; }

    /// <summary>Null if no divergence rate counts the run.</summary>
    public CountedRun? Counted { get; init; }
}

/// <summary>The share of all upgrades that a run of a stratum represents.</summary>
internal sealed record RunWeight(RunKey Run, StratumSample Sample, double Weight, bool HasDiverged, bool IsAttributed)
{
    public static IEnumerable<RunWeight> AllIn(RareCauseResult result) =>
        from sample in result.Samples
        let diverged = sample.Result.Arms.SelectMany(arm => arm.Cases)
            .Where(counted => counted.DivergedInWindow).ToLookup(counted => counted.Run)
        from set in sample.Runs.GroupBy(run => run.Set)
        let weight = result.WeightOf(sample) / set.Count()
        from run in set
        select new RunWeight(run, sample, weight, diverged.Contains(run), diverged[run].Any(result.IsAttributed));
}

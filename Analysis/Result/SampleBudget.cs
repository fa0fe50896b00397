using System.Text.Json;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The latency budget of one set under one condition, as result.json has it: the transactions' mean time to
/// seal, split into the stages of the pipeline.</summary>
/// <param name="Condition">Null for the base case.</param>
/// <param name="IsStored">False if the record of some run lacks its budget.</param>
/// <param name="Runs">The runs that sealed a transaction. Each has the same weight.</param>
/// <param name="LeftOut">The share of all runs' transactions that have no time to seal, and so are not in the means;
/// null if not stored.</param>
internal sealed record SampleBudget(string Set, string? Condition, bool IsStored, int Runs, double? LeftOut)
{
    /// <summary>The name of each <see cref="LatencyStage"/> in data files.</summary>
    public static readonly IReadOnlyList<string> StageNames =
        Array.ConvertAll(Enum.GetNames<LatencyStage>(), JsonNamingPolicy.KebabCaseLower.ConvertName);

    /// <summary>The mean time to seal; null without runs.</summary>
    public double? MeanSeconds => Runs == 0 ? null : StageMeanSeconds.Sum();

    public IReadOnlyDictionary<string, double> Stages => StageNames.Zip(StageMeanSeconds).ToDictionary();

    /// <summary>The mean seconds of each <see cref="LatencyStage"/>; empty without runs.</summary>
    internal IReadOnlyList<double> StageMeanSeconds { get; private init; } = [];

    private Measurement[] RunsWithSeal { get; init; } = [];

    /// <summary>Whether the interval of a stage's difference from another set, paired by seed, excludes zero.</summary>
    public bool DiffersClearly(SampleBudget other, int stage)
    {
        double[] differences = [.. RunsWithSeal.Join(other.RunsWithSeal, run => run.Key.Seed, run => run.Key.Seed,
            (run, otherRun) => (double)run.Budget!.Microseconds[stage] - otherRun.Budget!.Microseconds[stage])];
        return Estimate.OfMean(differences, "") is { Low: > 0 } or { High: < 0 };
    }

    /// <summary>The budgets of the samples with transactions. None for a study of a rare cause, whose seeds are
    /// selected.</summary>
    public static SampleBudget[] FindAll(ScenarioResult result) => result.RareCause is not null ? []
        : [.. result.Samples.Select(Of).OfType<SampleBudget>()];

    private static SampleBudget? Of(ScopedRuns sample)
    {
        if (sample.Scope is not { Set: { } set, Condition: var condition }) return null;
        if (sample.Runs.Any(run => run.Lacks(NotStored.LatencyBudget)))
            return new SampleBudget(set, condition, IsStored: false, Runs: 0, LeftOut: null);
        LatencyBudget[] budgets = [.. sample.Runs.Select(run => run.Budget).OfType<LatencyBudget>()];
        if (budgets is []) return null;
        LatencyBudget[] withSeal = Array.FindAll(budgets, run => run.Sealed > 0);
        double leftOut =
            budgets.Sum(run => run.Transactions - run.Sealed) / (double)budgets.Sum(run => run.Transactions);
        return new SampleBudget(set, condition, IsStored: true, withSeal.Length, leftOut)
        {
            RunsWithSeal = [.. sample.Runs.Where(run => run.Budget is { Sealed: > 0 })],
            StageMeanSeconds = withSeal is [] ? []
                : [.. StageNames.Select((_, i) => withSeal.Average(run => run.Microseconds[i]) / 1e6)],
        };
    }
}

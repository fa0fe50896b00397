using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The stalls, or the planned pauses, of one stage in one set and condition, counted by their cause. The
/// Answer and its table both read them here, so that they give one length and one count.</summary>
/// <param name="Runs">How many runs have any.</param>
/// <param name="Causes">The cause of the longest comes first. Planned pauses have one entry.</param>
internal sealed record StageStalls(StalledStage Stage, bool IsPlanned, int Runs, IReadOnlyList<StallsOfCause> Causes)
{
    /// <summary>In the order in which a transaction passes them.</summary>
    internal static readonly StalledStage[] Stages =
        [StalledStage.Collection, StalledStage.Finalization, StalledStage.Execution, StalledStage.Sealing];

    internal FindingScope Scope { get; private init; } = null!;

    /// <summary>The size of the sample.</summary>
    internal int OfRuns { get; private init; }

    /// <summary>Whether some run ended during one of them, which need not be its longest.</summary>
    internal bool IsOpen { get; private init; }

    /// <summary>Whether the run with the longest has slow transactions.</summary>
    internal bool SlowsTransactions { get; private init; }

    /// <summary>Those that share the cause of the longest.</summary>
    internal StallsOfCause Main => Causes[0];

    internal StallResult Longest => Main.LongestPerRun[0];

    /// <summary>A sample's stalls and pauses, for each stage that has any.</summary>
    public static IEnumerable<StageStalls> FindAll(ScopedRuns sample) =>
        from stall in sample.Runs.Where(run => run.ForkedSince is null).SelectMany(RunStalls.FindReportable)
        group stall by (stall.Stage, stall.IsPlanned) into same
        let byLength = same.OrderByDescending(stall => stall.Length.Seconds.Value).ToArray()
        let causes = byLength.GroupBy(stall => stall.IsPlanned ? null : stall.Cause?.Cause, StallResult.Of)
        select new StageStalls(same.Key.Stage, same.Key.IsPlanned, same.DistinctBy(stall => stall.Run.Key).Count(),
            [.. causes.Select(ofCause => StallsOfCause.Of([.. ofCause]))])
        {
            Scope = sample.Scope,
            OfRuns = sample.Runs.Count,
            IsOpen = same.Any(stall => stall.IsOpen),
            SlowsTransactions = byLength[0].Run[TransactionHarm.Slow.Name] > 0,
        };
}

/// <summary>A stage's stalls that have one cause.</summary>
/// <param name="Cause">Null if none was identified or stored.</param>
/// <param name="Runs">How many runs have such a stall.</param>
/// <param name="OpenRuns">How many of these ended during one.</param>
/// <param name="Seconds">The real length of the longest.</param>
/// <param name="Times">How many there are in the run and cluster where they last longest in all.</param>
/// <param name="TotalSeconds">How long those last.</param>
internal sealed record StallsOfCause(
    string? Cause, int Runs, int OpenRuns, double Seconds, CensoringKind Bound, int Times, double TotalSeconds)
{
    /// <summary>The longest of each run, the longest first.</summary>
    internal IReadOnlyList<StallResult> LongestPerRun { get; private init; } = [];

    /// <summary>Whether some are too short for a symptom, but make one together.</summary>
    internal bool IsRecurring { get; private init; }

    /// <param name="stalls">The longest first.</param>
    public static StallsOfCause Of(StallResult[] stalls)
    {
        StallResult[] longestPerRun = [.. stalls.DistinctBy(stall => stall.Run)];
        int openRuns = stalls.Where(stall => stall.Ending is StallEnding.Open).DistinctBy(stall => stall.Run).Count();
        (int times, double total) = stalls
            .GroupBy(stall => (stall.Run, stall.Cluster), stall => stall.Seconds)
            .Select(same => (Times: same.Count(), Total: same.Sum())).MaxBy(same => same.Total);
        return new(stalls[0].Cause, longestPerRun.Length, openRuns, stalls[0].Seconds, stalls[0].Bound, times, total)
        {
            LongestPerRun = longestPerRun,
            IsRecurring = stalls.Any(stall => stall.RecurringSeconds is not null),
        };
    }
}

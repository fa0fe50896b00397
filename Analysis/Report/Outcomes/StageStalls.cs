using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The stalls, or the planned pauses, of one stage in one set and condition. The Answer and its table both
/// read them here, so that they give one length and one count.</summary>
/// <param name="LongestPerRun">The longest of each run that has any.</param>
internal sealed record StageStalls(ScopedRuns Sample, StalledStage Stage, bool IsPlanned, RunStall[] LongestPerRun)
{
    /// <summary>In the order in which a transaction passes them.</summary>
    public static readonly StalledStage[] Stages =
        [StalledStage.Collection, StalledStage.Finalization, StalledStage.Execution, StalledStage.Sealing];

    public RunStall Longest => LongestPerRun.MaxBy(stall => stall.Length.Seconds.Value)!;

    public FormattedValue Size => FormattedValue.Longest(LongestPerRun.Select(stall => stall.Length.Seconds));

    public RunCount Count => new(LongestPerRun.Length, Sample.Runs.Count, Longest.Run.Key);

    /// <summary>Whether the longest is neither a halt, nor the effect of another stage's stall.</summary>
    public bool HasOwnCause => RunStalls.SelectReported(Longest.Run, IsPlanned).Contains(Longest);

    /// <summary>Whether some run ended during a stall of this stage, which need not be its longest.</summary>
    public bool IsOpen => LongestPerRun.SelectMany(longest => ListReportable(longest.Run))
        .Any(stall => stall.IsOpen && (stall.Stage, stall.IsPlanned) == (Stage, IsPlanned));

    /// <summary>A sample's stalls and pauses, for each stage that has any.</summary>
    public static IEnumerable<StageStalls> Find(ScopedRuns sample) =>
        from run in sample.Runs
        where run.ForkedSince is null
        from stall in ListReportable(run)
        group stall by (stall.Stage, stall.IsPlanned) into same
        let longestPerRun =
            same.GroupBy(stall => stall.Run.Key, (_, ofRun) => ofRun.MaxBy(stall => stall.Length.Seconds.Value)!)
        select new StageStalls(sample, same.Key.Stage, same.Key.IsPlanned, [.. longestPerRun]);

    /// <summary>Whether a run would show a stall.</summary>
    public static bool CanShow(Measurement run) =>
        run.ForkedSince is null && !run.Lacks(NotStored.Causes) && !RealLengths.MayHideBackOff(run);

    /// <summary>One label for the stalls of several stages, such as <c>collection or sealing stalled</c>.</summary>
    /// <param name="alike">All planned, or all unplanned.</param>
    public static string Label(StageStalls[] alike) =>
        Strings.Joined(alike.Select(stalls => Strings.NameOf(stalls.Stage)).Distinct().Order(StringComparer.Ordinal),
            "or")
        + (alike[0].IsPlanned ? " paused" : " stalled");

    /// <summary>The <see cref="KeyCell.Event"/> of a stage's longest stall or pause.</summary>
    public static string NameEvent(StalledStage stage, bool isPlanned) => $"{(isPlanned ? "pause" : "stall")}:{stage}";

    /// <summary>A run's reportable stalls. One of collection counts only if transactions waited.</summary>
    public static IEnumerable<RunStall> ListReportable(Measurement run) => RunStalls.FindAll(run).Where(stall =>
        Stages.Contains(stall.Stage) && stall.Length.Seconds.Value > Stall.ShortestReported.TotalSeconds
        && (stall.Stage is not StalledStage.Collection
            || RunStalls.SelectReported(run, stall.IsPlanned).Contains(stall)));
}

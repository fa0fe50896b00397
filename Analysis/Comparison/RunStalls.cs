using System.Runtime.CompilerServices;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Lists a run's stalls, and decides which are halts and which only follow from another. Every report of a
/// stall is a filter on this list.</summary>
/// <remarks>A halt is a stall of finalization or sealing that needed a repair, or that lasts to the end of the run (is
/// open) and meets the rule of <see cref="HaltWatch"/>.</remarks>
internal static class RunStalls
{
    private static readonly ConditionalWeakTable<Measurement, RunStall[]> StallsByRun = [];

    /// <summary>A run's stalls, in the order in which they began.</summary>
    public static IReadOnlyList<RunStall> FindAll(Measurement run) => StallsByRun.GetValue(run, Classify);

    /// <summary>The stalls that are the symptom of their stage.</summary>
    public static IEnumerable<RunStall> Outages(Measurement run) => FindAll(run).Where(stall => stall.IsSymptom);

    public static IEnumerable<RunStall> CollectionOutages(Measurement run) =>
        Outages(run).Where(stall => stall.Stage is StalledStage.Collection);

    /// <summary>The halt that reports give: the one that ended the run, or else the longest. Null for none.</summary>
    public static RunStall? HaltOf(Measurement run) => FindAll(run).Where(stall => stall.IsHalt)
        .OrderByDescending(stall => stall.IsOpen)
        // A planned pause needs no diagnosis, so a diagnosed stall is the one that operators had to repair.
        .ThenByDescending(stall => stall.OwnDisruption?.WasDiagnosed is true)
        .ThenByDescending(stall => stall.OwnDisruption?.Held).ThenByDescending(stall => stall.Simulated.Length)
        .FirstOrDefault();

    /// <summary>The stalls that last over 10 s in real time, which tables and charts show.</summary>
    public static IEnumerable<RunStall> FindReportable(Measurement run) =>
        FindAll(run).Where(stall => stall.Length.Seconds.Value > Stall.ShortestReported.TotalSeconds);

    /// <summary>Whether a run would show a stall.</summary>
    public static bool CanShow(Measurement run) =>
        run.ForkedSince is null && !run.Lacks(NotStored.Causes) && !RealLengths.MayHideBackOff(run);

    /// <summary>The planned pauses, or the other stalls that are no part of a halt.</summary>
    public static IEnumerable<RunStall> SelectReported(Measurement run, bool isPlanned) =>
        FindReportable(run).Where(stall => stall.IsPlanned == isPlanned).Where(IsIndependent);

    public static RunStall? Longest(Measurement run, bool isPlanned) =>
        SelectReported(run, isPlanned).MaxBy(stall => stall.Length.Seconds.Value);

    /// <summary>Each stage's longest stall, and its longest planned pause. Clients notice a stall of execution as one
    /// of sealing, so that counts too.</summary>
    public static IEnumerable<RunStall> LongestByStage(Measurement run) => FindReportable(run)
        .Where(stall => IsIndependent(stall) || stall.ExplainedBy is SymptomKind.ExecutionStall)
        .GroupBy(stall => (stall.Stage, stall.IsPlanned))
        .Select(sameStage => sameStage.MaxBy(stall => stall.Length.Seconds.Value)!);

    /// <summary>Whether a run halted. A run without stored stalls is judged by its metrics.</summary>
    public static bool HasHalt(Measurement run)
    {
        bool hasTimedStalls = FindAll(run).Any(stall => stall is { CanHalt: true, Simulated.From: not null });
        return hasTimedStalls ? FindAll(run).Any(stall => stall.IsHalt) : HasRepairInMetrics(run)
            || IsUnsealedAfterHalt(run);
    }

    /// <summary>Whether a stall is neither a halt, nor the effect of another.</summary>
    public static bool IsIndependent(RunStall stall)
    {
        if (stall.IsHalt || stall.ExplainedBy is not null) return false;
        if (stall.IsOutage || stall.Stage is StalledStage.Collection) return true;

        // The record has the cause of a stall under one stage, and the others only share it.
        return stall.OwnDisruption is not null
            || !FindAll(stall.Run)
                .Any(other => other.CanHalt && other.OwnDisruption is not null && other.Overlaps(stall));
    }

    private static RunStall[] Classify(Measurement run)
    {
        RunStall[] recorded = ExplainedStalls.FindAll(run);
        RunStall[] stalls =
            RecurringStalls.Mark(Array.ConvertAll(recorded, stall => stall with { IsHalt = IsHalt(stall, recorded) }));
        RunStall[] severe = Array.FindAll(stalls, stall => stall.IsHalt || stall.IsOutage);
        return Array.ConvertAll(stalls, stall => stall with
        {
            ExplainedBy = FindExplanation(stall, severe),
            IsPermanent = IsPermanent(stall, stalls),
        });
    }

    /// <summary>Whether a stall is a halt that lasts to the end, or an open outage beside one. Any other open stall may
    /// be a few timeouts that the run's end cut short, which compression does not shorten.</summary>
    private static bool IsPermanent(RunStall stall, RunStall[] stalls) =>
        stall.EndsRun || (stall is { IsOpen: true, IsOutage: true } && stalls.Any(other => other.EndsRun));

    /// <summary>Whether a stall is a halt. Sealing stalls whenever finalization halts, which is no second
    /// halt.</summary>
    private static bool IsHalt(RunStall stall, RunStall[] stalls)
    {
        if (!stall.CanHalt || stall.Ending is StallEnding.Resumed) return false;
        bool isOfFinalization = stall.Stage is StalledStage.Finalization;
        if (stall.IsOpen)
        {
            return stall.Simulated.From is not null
                && (isOfFinalization ? stall.Run.Halted is not null : stall.Run.UnsealedSince is not null);
        }

        if (isOfFinalization) return true;
        return stall.OwnDisruption is { WasDiagnosed: true } || !stalls.Any(other =>
            other is { Stage: StalledStage.Finalization, Ending: StallEnding.Repaired } && other.Overlaps(stall));
    }

    private static bool HasRepairInMetrics(Measurement run) =>
        run[RecoveryMetrics.Outages.Name] > 0 || run[ScriptedRecoveries.Count.Name] > 0;

    /// <summary>Whether a run was halted in its divergence window, and was not sealing at its end.</summary>
    private static bool IsUnsealedAfterHalt(Measurement run) =>
        run[WindowMetrics.Halted.Name] > 0 && DivergenceMetrics.DowntimeOf(run)?.Censoring is not CensoringKind.None;

    /// <summary>The halt or the earlier stage's outage that explains a stall; null for none.</summary>
    private static SymptomKind? FindExplanation(RunStall stall, RunStall[] severe)
    {
        if (stall.IsHalt || stall.Stage is StalledStage.Collection) return null;
        severe = Array.FindAll(severe, other => !BeganIndependentlyBefore(stall, other));

        // A halt explains a stall that lasts as long, or that lies within a halt that ended.
        if (severe.Any(runStall => runStall.IsHalt && runStall.Overlaps(stall) && (stall.IsOpen || !runStall.IsOpen)))
            return SymptomKind.Halt;
        return FindUpstreamExplanation(stall, severe);
    }

    /// <summary>Whether a stall had begun for a reason of its own before an earlier stage stalled too.</summary>
    private static bool BeganIndependentlyBefore(RunStall stall, RunStall other) => stall.Stage.Follows(other.Stage)
        && stall.Simulated.From + Stall.ShortestReported < other.Simulated.From
        && stall.Cause is { } ownBlocker && ownBlocker.Cause != other.Cause?.Cause;

    /// <summary>The symptom of the earliest upstream stage whose outages explain all but a minute of a stall; null for
    /// none. <c>Min</c> finds it, as <see cref="SymptomKind"/> lists finalization, execution and sealing in that
    /// order.</summary>
    private static SymptomKind? FindUpstreamExplanation(RunStall stall, RunStall[] severe) => (
        from other in severe
        where other.IsOutage && stall.Stage.Follows(other.Stage) && other.Overlaps(stall)
        group other.Length.Seconds.Value by other.SymptomKindOfStage into stage
        where stall.Length.Seconds.Value - stage.Sum() < Stall.OutageSeconds
        select (SymptomKind?)stage.Key).Min();
}

using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>The blocker of a stall at one time.</summary>
/// <param name="Duration">The time that the sample stands for: that since the previous one.</param>
/// <param name="Repairs">How many steps of repairs operators had taken since the stall began.</param>
/// <param name="IsPlanned">Whether it is a drain's stop, within the planned window.</param>
internal readonly record struct StallSample(
    Blocker Blocker, SimTime At, SimDuration Duration, int Repairs, bool IsPlanned = false)
{
    public StallCause Cause => Blocker.Cause;
}

/// <summary>Selects the samples of the one cause to which a stall is attributed.</summary>
/// <remarks>A stall can meet several blockers in turn: a planned stop, a refused chunk, and the restarts of its
/// repair.</remarks>
internal static class StallSamples
{
    public static SimDuration TotalDuration(this IEnumerable<StallSample> samples) =>
        new(samples.Sum(sample => sample.Duration.Nanoseconds));

    /// <summary>The samples of the cause that lasted longest. A cause that blocked a seal until a repair is chosen even
    /// if that repair took longer.</summary>
    public static StallSample[] CauseOfEndedStall(List<StallSample> samples)
    {
        StallSample[] unrepaired = OfLongestCause(samples.Where(sample => sample.Repairs == 0));
        return unrepaired is [var first, ..] && first.Cause.HasTrait(CauseTrait.BlocksSeal) ? unrepaired
            : OfLongestCause(samples);
    }

    /// <summary>For a stall that lasts to the end of the run, the samples of the longest cause that has remained since
    /// the latest repair that had time to work.</summary>
    public static StallSample[] CauseOfOpenStall(List<StallSample> samples, NodeConditions nodes, SimTime end)
    {
        foreach (var sinceRepair in samples.Where(sample => !IsCausedByRepair(sample))
            .GroupBy(sample => sample.Repairs).Reverse())
        {
            // The latest cause still holds. Earlier ones count only if their nodes and faults have not recovered.
            StallSample[] lasting = OfLongestCause(sinceRepair.GroupBy(sample => sample.Cause)
                .SelectMany(sameCause => sameCause.Key == sinceRepair.Last().Cause ? sameCause
                    : StillValid(sameCause)));
            StallCause cause = lasting[0].Cause;
            // The network needs time to resume after a repair, so a brief, vague cause replaces no earlier one.
            if (cause.HasTrait(CauseTrait.Vague) && lasting.TotalDuration() <= Stall.Aftermath) continue;
            // A cause that a repair did not remove dates from before it.
            return [.. samples.Where(sample => sample.Cause == cause)];
        }

        return OfLongestCause(samples);

        IEnumerable<StallSample> StillValid(IEnumerable<StallSample> earlier) =>
            IsOver(earlier.Last().Blocker)
                ? [] : earlier.Where(sample => !ActiveFaults.HaveEnded(nodes.Spec, sample, end));

        bool IsOver(Blocker earlier) =>
            !earlier.Cause.HasTrait(CauseTrait.BlocksSeal) && earlier.Nodes.Any(node => nodes.IsBack(node, end));
    }

    /// <summary>Of a lasting cause's samples, those with the nodes and states that prevail at the end. Nodes that exit
    /// after every start show other states in between.</summary>
    public static StallSample[] InLastState(StallSample[] samples)
    {
        if (!samples.All(IsCausedByRepair)) samples = Array.FindAll(samples, sample => !IsCausedByRepair(sample));
        string last = samples.Where(sample => sample.At + Stall.Aftermath >= samples[^1].At)
            .GroupBy(StateOf).MaxBy(TotalDuration)!.Key;
        return Array.FindAll(samples, sample => StateOf(sample) == last);

        static string StateOf(StallSample sample) => string.Join(' ', sample.Blocker.Nodes);
    }

    /// <summary>Whether a sample shows only that repaired nodes have yet to return.</summary>
    public static bool IsCausedByRepair(StallSample sample) => sample.Repairs > 0
        && sample.Cause is not StallCause.Repair && sample.Blocker.Nodes.Any(node => node.IsRestarting);

    /// <summary>The samples of the cause that lasted longest, not counting a drain's planned window. A short residual
    /// cause ranks last.</summary>
    private static StallSample[] OfLongestCause(IEnumerable<StallSample> samples) => samples
        .GroupBy(sample => sample.Cause)
        .OrderBy(IsShortResidual).ThenByDescending(UnplannedDuration).FirstOrDefault()?.ToArray() ?? [];

    /// <summary>Whether a cause only says where the chain waits, and is so brief that the network was merely recovering
    /// from an earlier one.</summary>
    private static bool IsShortResidual(IGrouping<StallCause, StallSample> samples) =>
        samples.Key.HasTrait(CauseTrait.Residual) && samples.TotalDuration() <= Stall.Aftermath;

    private static SimDuration UnplannedDuration(IEnumerable<StallSample> samples) =>
        samples.Where(sample => !sample.IsPlanned).TotalDuration();
}

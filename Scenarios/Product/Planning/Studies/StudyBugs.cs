using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Adds an upgrade study's bug to its plan, and derives the limits that the bug sets on time
/// compression.</summary>
/// <remarks>A bug may depend on whether a process is cold, that is, within its first blocks after a start. That number
/// of blocks is the bug's memory.</remarks>
internal static class StudyBugs
{
    /// <summary>How many times as long as a bug's memory the time between process starts must stay. Compression
    /// shortens that time, but not the memory. At this ratio, 2% of the cold periods overlap another by accident.
    /// </summary>
    private const int MemoryMultiple = 100;

    /// <summary>At most one in this many simulated chunks may be affected. A compressed chunk is drawn once for all the
    /// real chunks behind it, and at this rate that loses under 3% of the draws.</summary>
    private const int ChunksPerAffectedChunk = 20;

    /// <summary>The plan with the bug in its images.</summary>
    /// <param name="lastHeight">The last affected height; null for no limit.</param>
    /// <exception cref="ScenarioException">The bug would begin after that height.</exception>
    public static UpgradePlan AddTo(UpgradePlan plan, StudyBug bug, StudyClock clock, ulong? lastHeight)
    {
        // Convert the real height to a simulated one, rounding up.
        long? simulatedFromHeight = (bug.FromHeight?.Height + clock.Factor - 1) / clock.Factor;
        if ((ulong?)simulatedFromHeight > lastHeight)
            throw bug.FromHeight!.Value.At
                .Error(Invariant($"the study's window ends at height {lastHeight * (ulong)clock.Factor}")
                + ", so the bug would never strike; write a lower height, or a longer 'divergence-window'");
        double affectedShare = bug.ChunksAffected / 1e6; // ChunksAffected is per million.
        UpgradePlan faulty = plan.WithBug("bug", affectedShare,
        [
            ("effect", bug.Effect), DifferenceFormat.Entry(bug.Difference), ("from-height", simulatedFromHeight),
            ("below-height", lastHeight + 1),
            .. bug.Conditions.Keys.Entries.Select(entry => (entry.Key.Text, (object?)entry.Value)),
        ]);
        if (!bug.IsInBothImages) return faulty;
        return faulty with { OldImageKeys = faulty.OldImageKeys.With("bugs", faulty.NewImageKeys.Find("bugs")) };
    }

    /// <summary>The largest compression factors that preserve a bug's rates. Each has the reason in two parts, for the
    /// sentence "Subject must stay Predicate".</summary>
    public static IEnumerable<(long Factor, string Subject, string Predicate)> Limits(StudyVariant variant)
    {
        if (variant.Study.Change.Bug is not { ChunksAffected: > 0, Conditions.Spec: { } conditions } bug) yield break;
        bool isRandomInWarmProcess = conditions is { SharePerMillion: not null, When: not ProcessAge.Cold };
        if (isRandomInWarmProcess)
        {
            yield return (StudyFormat.OneInMillionths / ChunksPerAffectedChunk / bug.ChunksAffected,
                $"the share of simulated chunks on which the bug can go either way ({FormatShare(bug)} in real time)",
                Invariant($"at most {100 / ChunksPerAffectedChunk}%"));
        }

        if (bug.ColdBlocks == 0) yield break;
        SimDuration memory = variant.Network.TargetView.Times(bug.ColdBlocks);
        (string name, SimDuration? shortest) =
            IntervalsBetweenStarts(variant).Where(entry => entry.Length > SimDuration.Zero)
            .MinBy(entry => entry.Length);
        yield return (shortest!.Value.Nanoseconds / memory.Times(MemoryMultiple).Nanoseconds,
            $"{name} ({StudyText.Interval(StudySchedule.RoundUpToSeconds(shortest.Value))})",
            Invariant($"{MemoryMultiple} times as long as the bug's memory ({StudyText.Span(memory)})"));
    }

    private static string FormatShare(StudyBug bug) => Scalars.Percent.TextOf(bug.ChunksAffected);

    /// <summary>The real intervals that must stay long compared with a bug's memory; null for those that the study
    /// lacks.</summary>
    private static (string Name, SimDuration? Length)[] IntervalsBetweenStarts(StudyVariant variant)
    {
        (_, WrittenStudy study, StudyNetwork network) = variant;
        int executionNodes = network.Nodes.Count(node => node.Role == Role.Execution);
        bool hasWaves = study.Strategies.Any(setup => setup.RollsOutExecution);
        return
        [
            hasWaves
                ? ("the time between two upgrades of execution nodes",
                    variant.Waves.Length.Times(1, divisor: executionNodes))
                : ("the rollout", variant.Waves.Length),
            ("the time between two restarts of execution nodes",
                study.RestartsEvery?.Times(1, divisor: executionNodes)),
            ("the time between two restores of execution nodes",
                study.RestoreRate?.MeanBetween.Times(1, divisor: executionNodes)),
            ("the soak time", study.Rollout.Canary?.Soak), ("the soak time", study.Rollout.Soak),
        ];
    }
}

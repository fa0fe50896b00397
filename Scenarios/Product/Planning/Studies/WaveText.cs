using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Planning.StudyText;

namespace FlowSim.Scenarios.Planning;

/// <summary>Describes an upgrade study's rollout in sentences, in real time. Waves either get time slots of equal
/// length, or upgrade the execution nodes one by one. The soak time is the pause after a wave, and canaries are nodes
/// that upgrade before the first one.</summary>
internal static class WaveText
{
    /// <summary>The sentences on the waves and their times.</summary>
    public static IEnumerable<string> Describe(UncompressedStudy uncompressed, OverlaidRoles overlaid)
    {
        (StudyRollout rollout, StudyWaves waves) = (uncompressed.Study.Rollout, uncompressed.Waves);
        string count = waves.OneByOne is { } oneByOne
            ? $"{Words.Count(oneByOne.Sizes.Count, "wave")} of execution nodes"
            : Words.Count(rollout.CumulativeShares.Count, "wave");
        string upperBound = waves.OneByOne is null ? "" : " at the latest";
        yield return $"Rollout: {count} from {FormatPeriod(uncompressed, upperBound)}.";
        if (overlaid.ByHabits.Count > 0)
            yield return $"The operators of {Words.List([.. overlaid.ByHabits.Select(NodesFormat.NameOf)])} nodes "
                + "follow their habits instead.";
        foreach (string sentence in waves.OneByOne is null ? DescribeSlots(uncompressed, overlaid)
            : DescribeOneByOne(uncompressed, waves.OneByOne))
            yield return sentence;
    }

    /// <summary>The sentence on a rollout in which operators' habits have replaced all waves.</summary>
    public static string DescribeHabits(UncompressedStudy uncompressed) =>
        $"Rollout: by the operators' habits, from {FormatPeriod(uncompressed, upperBound: "")}. A node that would "
        + "upgrade later misses it.";

    private static string FormatPeriod(UncompressedStudy uncompressed, string upperBound)
    {
        SimDuration end = uncompressed.WavesFrom + uncompressed.WavesLength;
        string period = end < CompressionText.HoursFrom ? $"{Span(uncompressed.WavesFrom)} to {Span(end)}"
            : CompressionText.Range(SimTime.Zero + uncompressed.WavesFrom, SimTime.Zero + end);
        string switchover = uncompressed.Study.Rollout.CrossesSwitchover ? ", across an epoch switchover" : "";
        return period + upperBound + switchover;
    }

    private static IEnumerable<string> DescribeSlots(UncompressedStudy uncompressed, OverlaidRoles overlaid)
    {
        (StudyRollout rollout, StudyWaves waves) = (uncompressed.Study.Rollout, uncompressed.Waves);
        if (rollout.Soak > SimDuration.Zero)
            yield return $"Each wave has {Interval(waves.Slot)}, and then a soak time of {Interval(rollout.Soak)}.";
        if (rollout.Canary is { } canary)
        {
            string canaries = canary.Count > 0 ? Words.Count(canary.Count, "node")
                : Scalars.Percent.TextOf(canary.SharePerMillion);
            string verb = canary.Count == 1 ? "gets" : "get";
            string soak = DescribeCanaryPauses(uncompressed) is { } pauses ? $", with a soak time of {pauses}" : "";
            yield return $"Before it, {canaries} of each role {verb} the image as canaries{soak}.";
        }

        bool hasSafeguard = rollout.Gate is not null || rollout.Canary is not null || rollout.Soak > SimDuration.Zero;
        if (!hasSafeguard || !uncompressed.Study.HasWavesOf(Role.Execution) || !overlaid.KeepsWavesOf(Role.Execution))
            yield break;
        RoleWaves execution = waves.WavesOf(Role.Execution);
        yield return $"The waves have {FormatSizes(execution.Sizes)} execution nodes, "
            + "each at a random time in its wave.";
    }

    /// <summary>The pause between each role's canaries and its next wave with a node; null if it is the written one,
    /// which the assumptions already state.</summary>
    private static string? DescribeCanaryPauses(UncompressedStudy uncompressed)
    {
        StudyWaves waves = uncompressed.Waves;
        IGrouping<SimDuration, string>[] pauses =
        [
            .. from role in uncompressed.Study.Rollout.Roles.Listed
               where uncompressed.Study.HasWavesOf(role)
                   && waves.WavesOf(role) is { Canaries: > 0, NonEmptyWaves.Count: > 0 }
               group NodesFormat.NameOf(role) by waves.CanaryPause(role) into rolesWithPause
               orderby rolesWithPause.Key descending
               select rolesWithPause,
        ];
        if (pauses.All(rolesWithPause => rolesWithPause.Key == waves.CanarySoak))
            return uncompressed.Study.Rollout.Canary?.Soak == waves.CanarySoak ? null : Interval(waves.CanarySoak);
        return string.Join(", and ", pauses
            .Select(rolesWithPause => $"{Interval(rolesWithPause.Key)} for {Words.List([.. rolesWithPause])} nodes"))
            + " (empty waves add to 'soak')";
    }

    private static IEnumerable<string> DescribeOneByOne(UncompressedStudy uncompressed, OneByOneWaves execution)
    {
        (StudyRollout rollout, StudyWaves waves) = (uncompressed.Study.Rollout, uncompressed.Waves);
        StudyWaves simulated = uncompressed.Variant.Waves;
        yield return execution.Sizes.All(size => size == 1) ? "Each wave has one node."
            : $"The waves have {FormatSizes(execution.Sizes)} nodes.";
        string after = rollout.Soak > SimDuration.Zero ? $"{Interval(rollout.Soak)} after" : "as soon as";
        string awaited = waves.WavesOf(Role.Execution).WaitsForCatchUp ? "caught up" : "started";
        string gate = rollout.Gate == RolloutGate.OwnResult ? ", but not before its result can be compared" : "";
        yield return $"The next wave begins {after} the last upgraded node has {awaited}{gate}.";
        yield return $"The schedule allows up to {Interval(uncompressed.Clock.Real(simulated.OneByOne!.WaveLength))} "
            + "for a wave.";
        string waveCount = Words.Count(rollout.CumulativeShares.Count, "wave");
        string order = rollout.Order == VerifierOrder.First ? "before" : "after";
        if (uncompressed.Study.OrdersVerifiers)
            yield return $"Verification nodes have {waveCount} {order} the execution nodes. With their soak times, "
                + $"these take {Span(uncompressed.Clock.Real(simulated.VerifierLength))}.";
        if (waves.ConcurrentRoles.Count > 0)
            yield return MetricFormatter.Capitalized(Words.List([.. waves.ConcurrentRoles.Select(NodesFormat.NameOf)]))
                + $" nodes have {waveCount} spread over the whole time, without a soak time.";
    }

    private static string FormatSizes(IEnumerable<int> sizes) =>
        Words.List([.. sizes.Select(size => Invariant($"{size}"))]);
}

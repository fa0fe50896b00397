using FlowSim.Analysis.Report;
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
    public static IEnumerable<string> Waves(UncompressedStudy real)
    {
        (StudyRollout rollout, StudyWaves waves) = (real.Study.Rollout, real.Waves);
        SimDuration end = real.WavesFrom + real.WavesLength;
        string period = end < CompressionText.HoursFrom ? $"{Span(real.WavesFrom)} to {Span(end)}"
            : CompressionText.Range(SimTime.Zero + real.WavesFrom, SimTime.Zero + end);
        string count = waves.OneByOne is { } single ? $"{Words.Count(single.Sizes.Count, "wave")} of execution nodes"
            : Words.Count(rollout.Due.Count, "wave");
        string upperBound = waves.OneByOne is null ? "" : " at the latest";
        string switchover = rollout.CrossesSwitchover ? ", across an epoch switchover" : "";
        yield return $"Rollout: {count} from {period}{upperBound}{switchover}.";
        foreach (string sentence in waves.OneByOne is null ? InSlots(real) : OneByOne(real, waves.OneByOne))
            yield return sentence;
    }

    private static IEnumerable<string> InSlots(UncompressedStudy real)
    {
        (StudyRollout rollout, StudyWaves waves) = (real.Study.Rollout, real.Waves);
        if (rollout.Soak > SimDuration.Zero)
            yield return $"Each wave has {Interval(waves.Slot)}, and then a soak time of {Interval(rollout.Soak)}.";
        if (rollout.Canary is { } canary)
        {
            string canaries = canary.Count > 0 ? Words.Count(canary.Count, "node")
                : Scalars.Percent.TextOf(canary.Share);
            string verb = canary.Count == 1 ? "gets" : "get";
            string soak = CanaryPauses(real) is { } pauses ? $", with a soak time of {pauses}" : "";
            yield return $"Before it, {canaries} of each role {verb} the image as canaries{soak}.";
        }

        bool isCareful = rollout.Gate is not null || rollout.Canary is not null || rollout.Soak > SimDuration.Zero;
        if (!isCareful || !real.Study.HasWavesOf(Role.Execution)) yield break;
        RoleWaves execution = waves.Get(Role.Execution);
        yield return $"The waves have {Numbers(execution.Sizes)} execution nodes, each at a random time in its wave.";
    }

    /// <summary>The pause between each role's canaries and its next wave with a node; null if it is the written one,
    /// which the assumptions already state.</summary>
    private static string? CanaryPauses(UncompressedStudy real)
    {
        StudyWaves waves = real.Waves;
        IGrouping<SimDuration, string>[] pauses =
        [
            .. from role in real.Study.Rollout.Roles.Listed
               where real.Study.HasWavesOf(role) && waves.Get(role) is { Canaries: > 0, Used.Count: > 0 }
               group NodesFormat.NameOf(role) by waves.CanaryPause(role) into same
               orderby same.Key descending
               select same,
        ];
        if (pauses.All(same => same.Key == waves.CanarySoak))
            return real.Study.Rollout.Canary?.Soak == waves.CanarySoak ? null : Interval(waves.CanarySoak);
        return string.Join(", and ", pauses.Select(same => $"{Interval(same.Key)} for {Words.List([.. same])} nodes"))
            + " (empty waves add to 'soak')";
    }

    private static IEnumerable<string> OneByOne(UncompressedStudy real, OneByOneWaves execution)
    {
        (StudyRollout rollout, StudyWaves waves) = (real.Study.Rollout, real.Waves);
        StudyWaves simulated = real.Variant.Waves;
        yield return execution.Sizes.All(size => size == 1) ? "Each wave has one node."
            : $"The waves have {Numbers(execution.Sizes)} nodes.";
        string after = rollout.Soak > SimDuration.Zero ? $"{Interval(rollout.Soak)} after" : "as soon as";
        string awaited = waves.Get(Role.Execution).WaitsForCatchUp ? "caught up" : "started";
        string gate = rollout.Gate == RolloutGate.OwnResult ? ", but not before its result can be compared" : "";
        yield return $"The next wave begins {after} the last upgraded node has {awaited}{gate}.";
        yield return $"The schedule allows up to {Interval(real.Clock.Real(simulated.OneByOne!.WaveLength))} for a "
            + "wave.";
        string shares = Words.Count(rollout.Due.Count, "wave");
        string order = rollout.Order == VerifierOrder.First ? "before" : "after";
        if (real.Study.OrdersVerifiers)
            yield return $"Verification nodes have {shares} {order} the execution nodes. With their soak times, "
                + $"these take {Span(real.Clock.Real(simulated.VerifierLength))}.";
        if (waves.Alongside.Count > 0)
            yield return MetricFormatter.Capitalized(Words.List([.. waves.Alongside.Select(NodesFormat.NameOf)]))
                + $" nodes have {shares} spread over the whole time, without a soak time.";
    }

    private static string Numbers(IEnumerable<int> sizes) =>
        Words.List([.. sizes.Select(size => Invariant($"{size}"))]);
}

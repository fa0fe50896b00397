using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The schedule of the epoch in which an upgrade takes place.</summary>
/// <param name="DkgStart">The start of the DKG for the next epoch, UTC.</param>
/// <param name="DkgEnd">The end of the DKG.</param>
/// <param name="End">The end of the epoch; in epoch fallback mode, its next extension.</param>
internal sealed record EpochAhead(DateTime DkgStart, DateTime DkgEnd, DateTime End)
{
    /// <summary>Whether the network is in epoch fallback mode (EFM), in which no DKG runs and the epoch is extended
    /// repeatedly.</summary>
    public bool IsFallback { get; init; }

    /// <summary>The epoch lengths from a saved protocol state; null to use the profile's.</summary>
    public EpochLengths? Lengths { get; init; }

    /// <summary>What was read from a snapshot, what was assumed, and where it conflicts with other inputs.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>
    /// The scenario's <c>state</c> section for a run. Null if no DKG start or epoch extension falls within the run, or
    /// if the run would begin after the staking phase or in its last minute.
    /// </summary>
    internal YamlMapping? FirstState(DateTime runStart, SimDuration length, EpochLengths lengths)
    {
        DateTime runEnd = runStart.AddSeconds(length.TotalSeconds);
        ulong ViewsTo(DateTime time) => lengths.ViewsIn((long)(time - runStart).TotalSeconds);
        if (IsFallback)
        {
            if (End <= runStart || End >= runEnd) return null;
            return Yaml.Mapping(
                ("view", 0), ("final-view", ViewsTo(End) + lengths.SafetyThreshold), ("phase", "fallback"));
        }

        if (DkgStart <= runStart.AddMinutes(1) || DkgStart >= runEnd) return null;
        return Yaml.Mapping(("view", 0), ("final-view", ViewsTo(End)), ("staking-ends", ViewsTo(DkgStart)));
    }

    /// <summary>This epoch and its successors, as long as their DKG starts before the given time.</summary>
    public IEnumerable<EpochAhead> EpochsUntil(DateTime time, EpochLengths profileLengths)
    {
        EpochLengths lengths = Lengths ?? profileLengths;
        EpochAhead epoch = this;
        while (epoch.DkgStart < time)
        {
            yield return epoch;
            epoch = FromEnd(epoch.End.AddSeconds(lengths.Seconds), lengths);
        }
    }

    /// <summary>The schedule of a regular epoch, derived from its end time.</summary>
    public static EpochAhead FromEnd(DateTime end, EpochLengths lengths)
    {
        DateTime dkgStart = end.AddSeconds(-lengths.SecondsOf(lengths.Views - lengths.StakingViews));
        return new EpochAhead(dkgStart, dkgStart.AddSeconds(lengths.SecondsOf(lengths.DkgViews)), end);
    }

    /// <summary>The epoch at a given time, from a saved protocol state.</summary>
    /// <remarks>Assumes that the block-time controller meets the target end times, and that later epochs have the
    /// current one's lengths.</remarks>
    public static EpochAhead At(DateTime time, SavedState saved, EpochLengths profileLengths)
    {
        EpochLengths lengths = profileLengths.With(saved);
        return Forecast(time, saved, lengths) with { Lengths = lengths };
    }

    /// <summary>The epoch at a time, from a snapshot file.</summary>
    /// <param name="time">The time, UTC.</param>
    /// <param name="profile">The built-in profile that supplies what the file lacks.</param>
    /// <param name="nodes">The user's node list, to compare with the snapshot's members.</param>
    /// <exception cref="ScenarioException">The file is damaged, too old or not a snapshot.</exception>
    public static EpochAhead Read(DateTime time, string path, string profile, IReadOnlyList<NodeSpec> nodes)
    {
        ProtocolSnapshot snapshot = SnapshotReader.Read(path);
        Profile builtIn = Profile.Named(profile);
        List<string> notes =
            [.. new SnapshotLayer(snapshot, builtIn, new SourcePosition(path, 1, 1), takesMembers: false).Notes];
        string snapshotMembers = SnapshotLayer.DescribeCounts(snapshot.CountActive);
        string listedMembers =
            SnapshotLayer.DescribeCounts(role => nodes.Count(node => node.Role == role && node.Weight > 0));
        if (snapshotMembers.Length > 0 && snapshotMembers != listedMembers)
            notes.Add(
                $"{path}: its members ({snapshotMembers}) differ from the node list "
                + $"({listedMembers}); the list is simulated");
        if (snapshot is { Phase: SnapshotPhase.Committed, IsFallbackTriggered: true })
            notes.Add($"{path}: epoch fallback mode (EFM) is triggered; the committed next epoch begins, but no DKG "
                + "takes place until the network is recovered");
        double ageSeconds = (time - DateTime.UnixEpoch).TotalSeconds - snapshot.Seconds;
        if (ageSeconds < 0 || ageSeconds > snapshot.Epoch.Timing.TargetDurationSeconds)
            notes.Add(
                $"{path}: its newest block is from {Words.Time(Math.Abs(ageSeconds))} "
                + $"{(ageSeconds < 0 ? "after" : "before")} "
                + "the upgrade, so the epoch times are extrapolated; check them with a snapshot from that epoch");
        return At(time, SavedState.Of(snapshot), EpochLengths.Of(builtIn)!) with { Notes = notes };
    }

    /// <summary>The epoch that contains the time: the saved one, its successor, or a later one by extrapolation. In
    /// EFM, it ends with the first extension after that time.</summary>
    private static EpochAhead Forecast(DateTime time, SavedState saved, EpochLengths lengths)
    {
        // Widen flow-go's default view duration limits to include the target view time, assuming that the network's
        // flags allow it.
        double targetViewSeconds = saved.Planned.TargetViewTimeSeconds;
        CruiseControlConfig limits = CruiseControlConfig.Default;
        ulong finalView = saved.Timing.FinalView.Value;
        ViewSchedule schedule = new(saved.Seconds, saved.View, finalView, saved.Timing.TargetEnd, targetViewSeconds,
            Math.Min(targetViewSeconds, limits.MinViewDuration.TotalSeconds),
            Math.Max(targetViewSeconds, limits.MaxViewDuration.TotalSeconds));
        if (saved.IsFallback || saved.IsFallbackTriggered)
        {
            // In EFM, a committed next epoch still begins. It runs no DKG, and is the epoch that gets extended.
            if (saved.Next is { Timing: var committed })
            {
                finalView = committed.FinalView.Value;
                schedule = schedule with { FinalView = finalView, TargetEnd = committed.TargetEnd };
            }

            // Each extension is added one safety threshold before the final view.
            ulong view = finalView + 1 - ulong.Min(finalView, lengths.SafetyThreshold);
            double passedExtensions =
                (time - TimeOf(view)).TotalSeconds / schedule.MaxViewSeconds / lengths.ExtensionViews;
            view += (ulong)Math.Max(0, passedExtensions) * lengths.ExtensionViews;
            while (TimeOf(view) <= time) view += lengths.ExtensionViews;
            return new EpochAhead(time, time, TimeOf(view)) { IsFallback = true };
        }

        if (time < TimeOf(finalView + 1)) return FromViews(saved.StakingEndView, lengths.DkgViews, finalView);
        DateTime end = DateTime.UnixEpoch.AddSeconds(saved.Timing.TargetEnd);
        if (saved.Next is { Timing: var timing } next)
        {
            schedule = schedule with { FinalView = timing.FinalView.Value, TargetEnd = timing.TargetEnd };
            if (time < TimeOf(timing.FinalView.Value + 1))
                return FromViews(next.StakingEndView, 3 * next.DkgPhaseViews, timing.FinalView.Value);
            end = DateTime.UnixEpoch.AddSeconds(timing.TargetEnd);
        }

        double epochsLater = Math.Max(1, Math.Floor((time - end).TotalSeconds / lengths.Seconds) + 1);
        return FromEnd(end.AddSeconds(epochsLater * lengths.Seconds), lengths);

        DateTime TimeOf(ulong view) => DateTime.UnixEpoch.AddSeconds(Math.Round(schedule.TimeOf(view)));

        EpochAhead FromViews(ulong stakingEnd, ulong dkgViews, ulong lastView) =>
            new(TimeOf(stakingEnd + 1), TimeOf(stakingEnd + 1 + dkgViews), TimeOf(lastView + 1));
    }
}

/// <summary>The lengths of a network's epochs and their phases.</summary>
/// <param name="Views">The number of views in an ordinary epoch.</param>
/// <param name="Seconds">The epoch's target duration, in whole seconds.</param>
/// <param name="DkgPhaseViews">The number of views in each of the three DKG phases.</param>
/// <param name="SafetyThreshold">Views before an epoch's end by which the next one must be committed.</param>
/// <param name="ExtensionViews">Views by which EFM extends an epoch.</param>
internal sealed record EpochLengths(
    ulong Views, ulong Seconds, ulong DkgPhaseViews, ulong SafetyThreshold, ulong ExtensionViews)
{
    private const ulong DkgPhaseCount = 3;

    /// <summary>The number of views in the staking phase, which precedes the DKG.</summary>
    public ulong StakingViews { get; init; }

    /// <summary>The next epoch cannot begin if at least this fraction of consensus nodes lacks a random beacon key.
    /// </summary>
    public double FatalShareWithoutKeys { get; init; }

    /// <summary>A copy with the epoch lengths of a saved protocol state.</summary>
    public EpochLengths With(SavedState saved) => this with
    {
        Views = saved.Planned.Views,
        Seconds = saved.Planned.TargetDurationSeconds,
        DkgPhaseViews = saved.DkgPhaseViews,
        StakingViews = saved.StakingEndView + 1 - saved.Planned.FirstView.Value,
        SafetyThreshold = saved.SafetyThreshold ?? SafetyThreshold,
        ExtensionViews = saved.ExtensionViews ?? ExtensionViews,
    };

    /// <summary>The number of views in the whole DKG.</summary>
    public ulong DkgViews => DkgPhaseCount * DkgPhaseViews;

    /// <summary>
    /// The DKG's views plus twice the safety threshold. An epoch needs more views than this after its staking phase.
    /// </summary>
    public ulong MinViewsAfterStaking => DkgViews + 2 * SafetyThreshold;

    /// <summary>
    /// The default number of views after the staking phase: 150% of the minimum, to allow for nodes that finish the DKG
    /// late.
    /// </summary>
    public ulong DefaultViewsAfterStaking => MinViewsAfterStaking + MinViewsAfterStaking / 2;

    /// <summary>The target view time.</summary>
    public SimDuration ViewTime => SimDuration.FromSeconds((long)Seconds).Times(1, (long)Views);

    /// <summary>The target duration of an extension, truncated to whole seconds as nodes do.</summary>
    public long ExtensionSeconds => (long)(ExtensionViews * Seconds / Views);

    /// <summary>Converts seconds to views at the target view time.</summary>
    public ulong ViewsIn(long seconds) => (ulong)((Int128)seconds * Views / Seconds);

    /// <summary>Converts views to seconds at the target view time.</summary>
    public double SecondsOf(ulong views) => (double)views * Seconds / Views;

    /// <summary>The epoch lengths of a built-in profile; null if it has no protocol state.</summary>
    public static EpochLengths? Of(Profile profile)
    {
        const double Million = 1e6;
        if (profile.Model.Find(ModelFormat.Protocol.Key) is not { } protocolYaml) return null;
        EpochPlan epoch = EpochFormat.Section.Read(profile.Model.Find(ModelFormat.Epoch.Key)!);
        ProtocolSpec protocol = ProtocolFormat.Section.Read(protocolYaml).Spec;
        return new EpochLengths(epoch.Views, (ulong)epoch.TargetSeconds, protocol.DkgPhaseViews,
            protocol.SafetyThreshold, protocol.ExtensionViews)
        {
            StakingViews = protocol.StakingViews,
            FatalShareWithoutKeys = 1 - Math.Max(0.5, protocol.DkgAgreementPerMillion / Million),
        };
    }
}

using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Plans the lead: the part of an upgrade study's timeline before the first wave. StudySchedule.cs has the
/// rest.</summary>
/// <remarks>The lead gives backups time to age and images time to be staged, and holds the first epoch transition if
/// the study needs one. A rollout crosses a switchover if the epoch ends halfway through it; otherwise the epoch ends
/// before the waves. The lead starts as the shortest or a proportional one, and joiners and outages then lengthen
/// it.</remarks>
internal sealed partial class StudySchedule
{
    /// <summary>When a set's random restarts and restores begin: as long before the activation as they would without
    /// the other sets. In a longer lead, more of its nodes would be loading or stuck by the activation.</summary>
    public SimDuration RandomEventsStart(StudyVariant variant)
    {
        if (variants.Count == 1 || OldPlanning.SharesRandomEventsStart) return SimDuration.Zero;
        SimDuration alone = new StudySchedule([variant], clock.ForOnly(variant.Real)).ActivationTime;
        return SimDuration.Max(SimDuration.Zero, ActivationTime - alone);
    }

    /// <summary>The real time for backups to age, so that the first node with the new image can restore the oldest.
    /// </summary>
    /// <remarks>Old releases allowed none for a rollout of under an hour.</remarks>
    private SimDuration BackupLead =>
        clock.HasLongRollout || !OldPlanning.LimitsBackupAgeByRollout ? clock.RestoreTail : SimDuration.Zero;

    /// <summary>
    /// Plans the time before the first wave if the rollout is too short to compress. Allows only the minimum time that
    /// the protocol needs.
    /// </summary>
    private Lead ShortestLead()
    {
        SimDuration dkg = TimeOf(3 * dkgPhaseViews);
        // How long before the rollout's end a node that computes results may first have the new image.
        SimDuration newImageLead =
            SimDuration.Max(variants.Max(variant => variant.Study.Rollout.StagedFor) ?? SimDuration.Zero, RestartLead);
        if (OldPlanning.LimitsBackupAgeByRollout
            || variants.Any(variant => variant.Study.Strategies.Any(strategySetup => strategySetup.RollsOutExecution)))
            newImageLead = SimDuration.Max(newImageLead, LongestRollout);
        SimDuration chainHistory =
            RoundUpToSeconds(SimDuration.Max(SimDuration.Zero, clock.Simulated(BackupLead)
                + newImageLead - LongestRollout));
        SimDuration firstSetup = SimDuration.Max(ShortestStaking, chainHistory - RoundUpToSeconds(dkg));
        if (!HasSwitchover)
            return WithoutSwitchover(firstSetup, RoundUpToSeconds(SimDuration.Max(chainHistory, ShortestNotice)));
        long earlierEpochViews = RoundViews(ViewsIn(firstSetup + transitionTime));
        SimDuration afterEarlier = TimeOf(earlierEpochViews) + sealTime;
        if (LongestCrossing(variant => variant.Waves.Length) is not { } crossingRollout)
            return new Lead(firstSetup, earlierEpochViews, CrossedEpoch: 0, RoundUpToSeconds(afterEarlier));
        SimDuration timeToSwitchover = canaryLead + LongestRollout - crossingRollout.Times(1, 2);
        // The waves wait for the end of the DKG, and for the earlier switchover if some set has one.
        SimDuration earliestWaves = AllCrossSwitchover ? firstSetup + dkg + sealTime : afterEarlier;
        long crossedEpochViews =
            RoundViews(ViewsIn(SimDuration.Max(firstSetup + transitionTime, earliestWaves + timeToSwitchover)));
        return new Lead(firstSetup, earlierEpochViews, crossedEpochViews,
            RoundUpToSeconds(TimeOf(crossedEpochViews) - timeToSwitchover));
    }

    /// <summary>
    /// The schedule before the first wave, in fractions of the rollout's length. These fractions leave the protocol
    /// enough time at every allowed compression factor.
    /// </summary>
    /// <param name="rollout">The rollout's real length.</param>
    private Lead ProportionalLead(SimDuration rollout)
    {
        SimDuration staging = variants.Max(variant => variant.Real.Study.Rollout.StagedFor) ?? SimDuration.Zero;
        SimDuration newImageLead = SimDuration.Max(staging, clock.Real(RestartLead));
        SimDuration chainHistory = BackupLead + SimDuration.Max(SimDuration.Zero, newImageLead - rollout);
        SimDuration leadEnd = clock.Exact(SimDuration.Max(chainHistory, rollout.Times(1, HasSwitchover ? 3 : 10)));
        if (!HasSwitchover) return WithoutSwitchover(leadEnd, SimDuration.Max(leadEnd, ShortestNotice));
        SimDuration firstSetup = SimDuration.Max(ShortestStaking, leadEnd - clock.Exact(rollout.Times(3, 10)));
        leadEnd = SimDuration.Max(leadEnd, firstSetup + sealTime
            + (AllCrossSwitchover ? TimeOf(3 * dkgPhaseViews) : transitionTime));
        SimDuration crossingRollout = LongestCrossing(variant => variant.Real.Waves.Length) ?? rollout;
        return new Lead(firstSetup, EpochViewsUntil(leadEnd - sealTime),
            EpochViewsUntil(leadEnd + canaryLead + clock.Exact(rollout - crossingRollout.Times(1, 2))), leadEnd);

        long EpochViewsUntil(SimDuration switchover) =>
            RoundViews(ViewsIn(SimDuration.Max(firstSetup + transitionTime, switchover)));
    }

    /// <summary>The shortest staking phase, after which the first setup phase begins.</summary>
    private SimDuration ShortestStaking => ScaledSeconds(12);

    /// <summary>The shortest lead: two seals and the safety threshold.</summary>
    private SimDuration ShortestNotice => sealTime + sealTime + TimeOf(SafetyThreshold);

    private static Lead WithoutSwitchover(SimDuration firstSetup, SimDuration leadEnd) =>
        new(firstSetup, EarlierEpoch: 0, CrossedEpoch: 0, leadEnd);

    /// <summary>Postpones all steps, so that the longest outage fits in before them.</summary>
    private Lead WithOutages(Lead original)
    {
        SimDuration chainHistory = original.Until + canaryLead + LongestRollout - sealTime - sealTime;
        long extraViews = RoundViews(ViewsIn(variants.Max(variant => StudyOutages.HeadStart(variant, chainHistory))));
        return new Lead(original.FirstSetup + TimeOf(extraViews), Lengthen(original.EarlierEpoch),
            Lengthen(original.CrossedEpoch),
            original.Until + TimeOf(extraViews));

        long Lengthen(long epoch) => epoch == 0 ? 0 : epoch + extraViews;
    }

    /// <summary>Moves the first setup phase to the time of <c>joiners.before</c>, if that is written.</summary>
    /// <param name="wavesTime">The time from the lead's end to the activation.</param>
    /// <exception cref="ScenarioException">The time is too short for the joiners' epoch transition.</exception>
    private Lead WithJoiners(Lead original, SimDuration wavesTime)
    {
        if (WrittenJoinLead() is not var (before, at)) return original;
        Lead shortest = ShortestLead();
        SimDuration minJoinLead = RoundUpToSeconds(clock.Real(shortest.Until - shortest.FirstSetup + wavesTime));
        if (before < minJoinLead)
            throw at.Error($"{StudyText.Format(before)} is too short, as the joiners' epoch transition and the longest "
                + $"rollout come before the activation; write 'before: {StudyText.Format(minJoinLead)}' or more");

        SimDuration setupToLeadEnd = clock.Exact(before) - wavesTime;
        SimDuration leadEnd = SimDuration.Max(original.Until, RoundUpToSeconds(ShortestStaking + setupToLeadEnd));
        long earlierEpochViews = RoundViews(ViewsIn(leadEnd - setupToLeadEnd + transitionTime));
        long crossedEpochViews =
            long.Max(earlierEpochViews, RoundViews(original.CrossedEpoch + ViewsIn(leadEnd - original.Until)));
        return new Lead(leadEnd - setupToLeadEnd, earlierEpochViews, crossedEpochViews, leadEnd);
    }

    /// <summary>The value of <c>joiners.before</c>; null without one.</summary>
    /// <exception cref="ScenarioException">The sets differ in it, or a phase decides when nodes join.</exception>
    private (SimDuration Time, SourcePosition At)? WrittenJoinLead()
    {
        WrittenStudy[] studiesWithJoiners =
            [.. variants.Where(variant => variant.Network.Joiners.Count > 0).Select(variant => variant.Real.Study)];
        if (studiesWithJoiners.Select(study => study.Joiners!.Before)
            .LastOrDefault(entry => entry is not null) is not { } before)
            return null;
        if (studiesWithJoiners.Any(study => study.Joiners!.Before?.Time != before.Time))
            throw before.At.Error("'before' cannot differ between sets or conditions, as they share one schedule; "
                + "write it only in the scenario's 'upgrade-study'");
        if (studiesWithJoiners.Any(study => study.Rollout.Phase is RolloutPhase.Staking or RolloutPhase.Dkg))
            throw before.At.Error("nodes join in the epoch's setup phase, whose time follows from the rollout's "
                + "'phase'; remove 'before'");
        return before;
    }

    /// <summary>The schedule before the first wave.</summary>
    /// <param name="FirstSetup">When the setup phase of epoch 0 begins.</param>
    /// <param name="EarlierEpoch">Views of epoch 0 if it ends before the waves; 0 without a switchover.</param>
    /// <param name="CrossedEpoch">Views of epoch 0 if it ends during the longest rollout's waves; 0 if not
    /// planned.</param>
    /// <param name="Until">When the first node of any arm may be upgraded.</param>
    private sealed record Lead(SimDuration FirstSetup, long EarlierEpoch, long CrossedEpoch, SimDuration Until);
}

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
    /// <summary>The real time for backups to age, so that the first node with the new image can restore the oldest.
    /// </summary>
    /// <remarks>Old releases allowed none for a rollout of under an hour.</remarks>
    private SimDuration BackupLead =>
        clock.HasRealDurations || !OldPlanning.CutsBackups ? clock.RestoreTail : SimDuration.Zero;

    /// <summary>
    /// Plans the time before the first wave if the rollout is too short to compress. Allows only the minimum time that
    /// the protocol needs.
    /// </summary>
    private Lead ShortestLead()
    {
        SimDuration dkg = TimeOf(3 * dkgPhaseViews);
        // How long before the rollout's end a node that computes results may first have the new image.
        SimDuration early =
            SimDuration.Max(variants.Max(variant => variant.Study.Rollout.Staged) ?? SimDuration.Zero, RestartLead);
        if (OldPlanning.CutsBackups
            || variants.Any(variant => variant.Study.Strategies.Any(strategySetup => strategySetup.RollsOutExecution)))
            early = SimDuration.Max(early, LongestRollout);
        SimDuration history =
            Seconds(SimDuration.Max(SimDuration.Zero, clock.Simulated(BackupLead) + early - LongestRollout));
        SimDuration setup = SimDuration.Max(ShortestStaking, history - Seconds(dkg));
        if (!HasSwitchover) return WithoutSwitchover(setup, Seconds(SimDuration.Max(history, ShortestNotice)));
        long earlier = RoundViews(ViewsIn(setup + transition));
        SimDuration afterEarlier = TimeOf(earlier) + seal;
        if (LongestCrossing(variant => variant.Waves.Length) is not { } crossing)
            return new Lead(setup, earlier, CrossedEpoch: 0, Seconds(afterEarlier));
        SimDuration within = canaryLead + LongestRollout - crossing.Times(1, 2);
        // The waves wait for the end of the DKG, and for the earlier switchover if some set has one.
        SimDuration earliestWaves = AllCross ? setup + dkg + seal : afterEarlier;
        long crossed = RoundViews(ViewsIn(SimDuration.Max(setup + transition, earliestWaves + within)));
        return new Lead(setup, earlier, crossed, Seconds(TimeOf(crossed) - within));
    }

    /// <summary>
    /// The schedule before the first wave, in fractions of the rollout's length. These fractions leave the protocol
    /// enough time at every allowed compression factor.
    /// </summary>
    /// <param name="rollout">The rollout's real length.</param>
    private Lead ProportionalLead(SimDuration rollout)
    {
        SimDuration staging = variants.Max(variant => variant.Real.Study.Rollout.Staged) ?? SimDuration.Zero;
        SimDuration early = SimDuration.Max(staging, clock.Real(RestartLead));
        SimDuration history = BackupLead + SimDuration.Max(SimDuration.Zero, early - rollout);
        SimDuration until = clock.Exact(SimDuration.Max(history, rollout.Times(1, HasSwitchover ? 3 : 10)));
        if (!HasSwitchover) return WithoutSwitchover(until, SimDuration.Max(until, ShortestNotice));
        SimDuration setup = SimDuration.Max(ShortestStaking, until - clock.Exact(rollout.Times(3, 10)));
        until = SimDuration.Max(until, setup + seal + (AllCross ? TimeOf(3 * dkgPhaseViews) : transition));
        SimDuration crossing = LongestCrossing(variant => variant.Real.Waves.Length) ?? rollout;
        return new Lead(setup, EpochUntil(until - seal),
            EpochUntil(until + canaryLead + clock.Exact(rollout - crossing.Times(1, 2))), until);

        long EpochUntil(SimDuration switchover) => RoundViews(ViewsIn(SimDuration.Max(setup + transition, switchover)));
    }

    /// <summary>The shortest staking phase, after which the first setup phase begins.</summary>
    private SimDuration ShortestStaking => Scaled(12);

    /// <summary>The shortest lead: two seals and the safety threshold.</summary>
    private SimDuration ShortestNotice => seal + seal + TimeOf(SafetyThreshold);

    private static Lead WithoutSwitchover(SimDuration setup, SimDuration until) =>
        new(setup, EarlierEpoch: 0, CrossedEpoch: 0, until);

    /// <summary>Postpones all steps, so that the longest outage fits in before them.</summary>
    private Lead WithOutages(Lead usual)
    {
        SimDuration history = usual.Until + canaryLead + LongestRollout - seal - seal;
        long views = RoundViews(ViewsIn(variants.Max(variant => StudyOutages.HeadStart(variant, history))));
        return new Lead(usual.FirstSetup + TimeOf(views), Longer(usual.EarlierEpoch), Longer(usual.CrossedEpoch),
            usual.Until + TimeOf(views));

        long Longer(long epoch) => epoch == 0 ? 0 : epoch + views;
    }

    /// <summary>Moves the first setup phase to the time of <c>joiners.before</c>, if that is written.</summary>
    /// <param name="waves">The time from the lead's end to the activation.</param>
    /// <exception cref="ScenarioException">The time is too short for the joiners' epoch transition.</exception>
    private Lead WithJoiners(Lead usual, SimDuration waves)
    {
        if (WrittenJoinLead() is not var (before, at)) return usual;
        Lead shortest = ShortestLead();
        SimDuration min = Seconds(clock.Real(shortest.Until - shortest.FirstSetup + waves));
        if (before < min)
            throw at.Error($"{StudyText.Format(before)} is too short, as the joiners' epoch transition and the longest "
                + $"rollout come before the activation; write 'before: {StudyText.Format(min)}' or more");

        SimDuration ahead = clock.Exact(before) - waves;
        SimDuration until = SimDuration.Max(usual.Until, Seconds(ShortestStaking + ahead));
        long earlier = RoundViews(ViewsIn(until - ahead + transition));
        long crossed = long.Max(earlier, RoundViews(usual.CrossedEpoch + ViewsIn(until - usual.Until)));
        return new Lead(until - ahead, earlier, crossed, until);
    }

    /// <summary>The value of <c>joiners.before</c>; null without one.</summary>
    /// <exception cref="ScenarioException">The sets differ in it, or a phase decides when nodes join.</exception>
    private (SimDuration Time, SourcePosition At)? WrittenJoinLead()
    {
        WrittenStudy[] joined =
            [.. variants.Where(variant => variant.Network.Joiners.Count > 0).Select(variant => variant.Real.Study)];
        if (joined.Select(study => study.Joiners!.Before).LastOrDefault(entry => entry is not null) is not { } before)
            return null;
        if (joined.Any(study => study.Joiners!.Before?.Time != before.Time))
            throw before.At.Error("'before' cannot differ between sets or conditions, as they share one schedule; "
                + "write it only in the scenario's 'upgrade-study'");
        if (joined.Any(study => study.Rollout.Phase is RolloutPhase.Staking or RolloutPhase.Dkg))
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

using FlowSim.Tests.ProtocolState;

namespace FlowSim.Tests.Scenarios;

/// <summary>The parameters of recoveries from epoch fallback, against those of Flow's testnet.</summary>
public sealed class RecoveryEpochTests
{
    private const long Now = 2_000_000_000;

    /// <summary>State of testnet when its recovery of November 2026 was planned.</summary>
    private const ulong View = 137_142_984;

    private const ulong FinalView = 137_220_565;

    private static readonly EpochLengths Testnet = EpochLengths.Of(
        Profile.Read(InputFile.BuiltIn("Profiles", "testnet-2026.yaml")))!;

    private static FallbackState At(ulong view = View, ulong extensions = 1)
    {
        FallbackState at = new(Testnet, Now, view, FinalView, Testnet.ViewTime, 0, extensions);
        return at with { TargetEnd = at.StartOf(FinalView + 1) };
    }

    /// <summary>Published: March 2025, January 2026 and November 2026, with the views that operators left after the
    /// staking phase.</summary>
    [TestCase(69_180, 12_000UL, 138_360UL, 126_360UL)]
    [TestCase(43_200, 8_400UL, 86_400UL, 78_000UL)]
    [TestCase(47_550, 12_000UL, 95_100UL, 83_100UL)]
    public void Published_recoveries_follow_from_their_duration(
        long seconds, ulong afterStaking, ulong views, ulong staking)
    {
        FallbackState at = At();
        RecoveryEpoch recovery = RecoveryEpoch.TryEndingAt(at, at.TargetEnd + seconds, afterStaking)!;
        Assert.That((recovery.Views, recovery.StakingViews, recovery.Seconds), Is.EqualTo((views, staking, seconds)));
        Assert.That(afterStaking, Is.GreaterThan(Testnet.MinViewsAfterStaking), "the rule for the staking phase");
        Assert.That(Testnet.DefaultViewsAfterStaking, Is.GreaterThan(Testnet.MinViewsAfterStaking));
        Assert.That((recovery.FirstView, recovery.StakingEndView, recovery.FinalView),
            Is.EqualTo((FinalView + 1, FinalView + staking, FinalView + views)));
    }

    [Test]
    public void The_window_closes_a_threshold_before_the_extension()
    {
        FallbackState at = At();
        Assert.That((at.LastViewToSubmit, at.NextExtensionView), Is.EqualTo((137_218_565UL, 137_219_565UL)));
        Assert.That((at.StartOf(FinalView) - Now) / 3600.0, Is.EqualTo(10.8).Within(0.05), "published: 10.8 h left");
        Assert.That(At(at.LastViewToSubmit).CanSubmitInTime);
        Assert.That(At(at.LastViewToSubmit + 1).CanSubmitInTime, Is.False);
    }

    /// <summary>The plan of November 2026 had a second one for that case: the end half a day later, with 81,500 views.
    /// </summary>
    [Test]
    public void After_a_missed_window_the_end_is_out_of_reach_and_the_next_is_half_a_day_later()
    {
        FallbackState at = At();
        long end = at.TargetEnd + 47_550;
        FallbackState extended = at.AfterNextExtension;
        Assert.That(extended.TargetEnd - end, Is.EqualTo(50_000 - 47_550), "the epoch would begin after its end");
        Assert.That(RecoveryEpoch.TryEndingAt(extended, end, 12_000), Is.Null);
        RecoveryEpoch later = RecoveryEpoch.EndingAtOrAfter(extended, end, 12_000);
        Assert.That((later.FirstView, later.Views, later.StakingViews, later.TargetEnd),
            Is.EqualTo((137_320_566UL, 81_500UL, 69_500UL, end + 43_200)));
    }

    [Test]
    public void Nodes_take_a_recovery_until_the_extension_and_then_the_one_worked_out_anew()
    {
        EpochLengths lengths = new(
            SomeEpochs.Length, SomeEpochs.Length, 10, SomeEpochs.Threshold, SomeEpochs.Extension);
        FallbackState at = new(lengths, 0, 200, SomeEpochs.Final, lengths.ViewTime, 1_100, 0);
        Assert.That(FaultAt(at.NextExtensionView - 1, at), Is.EqualTo(EpochEventFault.None));
        Assert.That(FaultAt(at.NextExtensionView, at), Is.EqualTo(EpochEventFault.WrongFirstView));
        Assert.That(FaultAt(at.NextExtensionView, at.AfterNextExtension), Is.EqualTo(EpochEventFault.None));
    }

    private static EpochEventFault FaultAt(ulong view, FallbackState planned)
    {
        RecoveryEpoch recovery = RecoveryEpoch.EndingAtOrAfter(planned, planned.TargetEnd + 1_000, 300);
        return SomeEpochs.In(EpochPhase.Fallback)
            .After(view, SomeEpochs.Recover(SomeEpochs.Setup(2, recovery.FirstView))).Outcomes.Single().Fault;
    }

    /// <summary>The contract plans each epoch by its counter, so each extension makes it a duration earlier than the
    /// network can be.</summary>
    [TestCase(1UL, 43_200, 50_000)]
    [TestCase(38UL, 47_550, 38 * 50_000 + 4_350)]
    [TestCase(0UL, 43_200, 0)]
    public void Extensions_put_the_contracts_schedule_ahead(ulong extensions, long seconds, long expected)
    {
        FallbackState at = At(extensions: extensions);
        RecoveryEpoch recovery = RecoveryEpoch.TryEndingAt(at, at.TargetEnd + seconds, 12_000)!;
        Assert.That(recovery.AheadOfSchedule(at), Is.EqualTo(expected));
    }
}

namespace FlowSim.Tests.Networks;

/// <summary>Recoveries that come twice, too late or wrong, and who is in the epoch that one brings.</summary>
public sealed class EpochRecoveryTests
{
    private const int Stays = EpochWorld.Stays;

    /// <summary>The last view of the first epoch with one extension.</summary>
    private const ulong OnceExtended = EpochWorld.Views + EpochWorld.Extension;

    /// <summary>The first view of the epoch after a recovered one that begins there.</summary>
    private const ulong Regular = OnceExtended + EpochWorld.Views;

    private static readonly (EventVerdict, EpochEventFault) Taken = (EventVerdict.Processed, EpochEventFault.None);

    [Test]
    public void A_second_recovery_is_refused_and_brings_fallback_again_with_the_first_ones_epoch()
    {
        EpochLife life = EpochLife.Of(EpochFallbackTests.FailedKeys(1, EpochWorld.Recover(140), EpochWorld.Recover(165))
            .Until(260));
        Assert.Multiple(() =>
        {
            Assert.That(Verdicts(life), Is.EqualTo(new[]
            {
                Taken, (EventVerdict.InvalidEpochEvent, EpochEventFault.NextEpochPresent),
            }));
            Assert.That(life.Order.Skip(1), Is.EqualTo(new[]
            {
                EpochChange.FallbackTriggered, EpochChange.Extended,
                EpochChange.FallbackExited, EpochChange.CommittedPhaseStarted,
                EpochChange.FallbackTriggered, EpochChange.Transition,
            }));
            Assert.That(life.Epochs, Has.Property(nameof(EpochState.IsFallback)).True);
            Assert.That(life.First(EpochChange.Transition).Block.View.Value, Is.EqualTo(OnceExtended));
        });
    }

    [Test]
    public void A_recovery_prepared_before_an_extension_and_sealed_after_it_begins_at_a_wrong_view()
    {
        EpochLife life = EpochLife.Of(EpochFallbackTests.FailedKeys(1, EpochWorld.Recover(172), EpochWorld.Recover(184))
            .Until(OnceExtended + EpochWorld.Extension + 15));
        Assert.Multiple(() =>
        {
            Assert.That(Verdicts(life), Is.EqualTo(new[]
            {
                (EventVerdict.InvalidEpochEvent, EpochEventFault.WrongFirstView), Taken,
            }));
            Assert.That(life.Changes.Count(c => c.Change == EpochChange.Extended), Is.EqualTo(2));
            Assert.That(life.First(EpochChange.Transition).Block.View.Value,
                Is.EqualTo(OnceExtended + EpochWorld.Extension));
        });
    }

    [Test]
    public void A_recovery_with_a_counter_too_far_ahead_changes_nothing()
    {
        EpochLife life = EpochLife.Of(
            EpochFallbackTests.FailedKeys(1, EpochWorld.Recover(135, counterAhead: 1), EpochWorld.Recover(150))
                .Until(OnceExtended + 15));
        Assert.Multiple(() =>
        {
            Assert.That(Verdicts(life), Is.EqualTo(new[] { Taken }), "the contract reverts the first");
            Assert.That(life.Epochs.Current.Counter, Is.EqualTo(1));
            Assert.That(life.First(EpochChange.FallbackExited).Block,
                Is.SameAs(life.Judged<ServiceEvent.EpochRecover>().Last().Block));
        });
    }

    /// <summary>On a happy path governance has nothing to recover; what it sends is an invalid event.</summary>
    [Test]
    public void A_recovery_that_nobody_needs_brings_the_fallback_that_it_should_end()
    {
        EpochLife life = EpochLife.Of(EpochWorld.Of(4, epochs: 1, EpochWorld.Recover(108)));
        Assert.That(Verdicts(life), Is.EqualTo(new[]
        {
            (EventVerdict.InvalidEpochEvent, EpochEventFault.NextEpochPresent),
        }));
        Assert.That(life.Order, Does.Contain(EpochChange.FallbackTriggered));
        Assert.That(life.Epochs, Has.Property(nameof(EpochState.IsFallback)).True);
    }

    /// <remarks>The next epoch goes from nothing to committed in one block, which flow-go cannot finalize (mutator.go).
    /// </remarks>
    [Test]
    public void A_recovery_before_the_setup_ends_every_node_that_finalizes_it_and_again_when_it_starts()
    {
        RunSpec spec = EpochWorld.Of(4, epochs: 1, EpochWorld.Recover(5)).Down(100, 101, DiskLoss.Nothing, 0, 1, 2, 3);
        EpochLife life = EpochLife.Of(spec with { Stop = spec.Stop with { Time = SimTime.FromSeconds(200) } });
        Assert.Multiple(() =>
        {
            Assert.That(Verdicts(life), Is.EqualTo(new[] { Taken }));
            Assert.That(life.Epochs.Phase, Is.EqualTo(EpochPhase.Committed));
            Assert.That(life.Order, Is.EqualTo(new[] { EpochChange.CommittedWithoutSetup }));
            Assert.That(life.Head, Is.SameAs(life.First(EpochChange.CommittedWithoutSetup).Block));
            Assert.That(life.Heard<Notice.Stopped>().Select(e => e.Node).Distinct(),
                Is.EquivalentTo(Enumerable.Range(0, spec.Nodes.Count)), "nodes of every role");
        });
    }

    /// <summary>One is to leave and one to join with the epoch that fails to be prepared.</summary>
    [Test]
    public void A_leaver_misses_the_recovery_epoch_and_a_joiner_comes_after_it()
    {
        EpochLife life = EpochLife.Of(EpochWorld.Of(2,
            EpochWorld.Consensus((0, 0), (0, Stays), (0, Stays), (0, Stays), (0, Stays), (0, Stays), (0, Stays),
                (1, Stays)), EpochWorld.Recover(140))
            .Down(50, 55, DiskLoss.Nothing, 1, 2).Down(65, 70, DiskLoss.Nothing, 3, 4).Until(Regular + 25));
        Message.Vote[] votes = [.. life.Heard<Notice.Voted>().Where(e => e.Node == 7).Select(e => e.Notice.Vote)];
        Assert.Multiple(() =>
        {
            Assert.That(Verdicts(life), Is.EqualTo(new[] { Taken }));
            Assert.That(life.Voters(EpochWorld.Views, OnceExtended - 1), Is.EqualTo(Enumerable.Range(0, 7)),
                "in the extension the old committee");
            Assert.That(life.Voters(OnceExtended, Regular - 1), Is.EqualTo(Enumerable.Range(1, 6)));
            Assert.That(life.Voters(Regular, Regular + 25), Is.EqualTo(Enumerable.Range(1, 7)));
            Assert.That(votes, Is.Not.Empty.And.All.Property(nameof(Message.Vote.HasBeaconShare)).True);
        });
    }

    /// <remarks>integration/tests/epochs, TestRecoverEpochNodeEjected. An ejected node keeps its place in the beacon
    /// committee, of which the consensus committee must retain ⌊0.62 · 7⌋ = 4.</remarks>
    [TestCase(1)]
    [TestCase(2)]
    public void A_recovery_after_ejections_reuses_the_keys_of_those_who_remain(int ejected)
    {
        EpochLife life = EpochLife.Of(EpochFallbackTests.FailedKeys(1,
            [.. Enumerable.Range(0, ejected).Select(node => Eject(135, node)), EpochWorld.Recover(150)])
            .Until(OnceExtended + 20));
        using (Assert.EnterMultipleScope())
        {
            Assert.That(Verdicts(life), Is.EqualTo([Taken]));
            Assert.That(life.Epochs.Current.Counter, Is.EqualTo(1));
            Assert.That(life.Epochs.Current.Commit!.ShareHolders, Has.Count.EqualTo(7));
            Assert.That(life.Voters(OnceExtended, OnceExtended + 20),
                Is.EqualTo(Enumerable.Range(ejected, 7 - ejected)));
            Assert.That(life.Heard<Notice.Voted>().Select(e => e.Notice.Vote)
                .Where(vote => vote.View.Value >= OnceExtended).Select(vote => vote.HasBeaconShare), Is.All.True);
        }
    }

    [Test]
    public void A_recovery_prepared_before_an_ejection_is_sealed_is_refused_and_its_retry_succeeds()
    {
        EpochLife life = EpochLife.Of(EpochFallbackTests
            .FailedKeys(1, Eject(135, 0), EpochWorld.Recover(137), EpochWorld.Recover(155)).Until(OnceExtended + 20));
        Assert.That(Verdicts(life),
            Is.EqualTo([(EventVerdict.InvalidEpochEvent, EpochEventFault.EjectedReadmitted), Taken]));
        Assert.That(life.Voters(OnceExtended, OnceExtended + 20), Is.EqualTo(Enumerable.Range(1, 6)));
    }

    private static GovernanceAct Eject(long seconds, int node) =>
        EpochWorld.At(seconds, new ContractCall.Emit(new ServiceEvent.EjectNode(new NodeId(node))));

    private static (EventVerdict, EpochEventFault)[] Verdicts(EpochLife life) =>
        [.. life.Judged<ServiceEvent.EpochRecover>().Select(judged => (judged.Verdict, judged.Fault))];
}

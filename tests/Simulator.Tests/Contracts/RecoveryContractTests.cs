using static FlowSim.Tests.Contracts.SomeContracts;

namespace FlowSim.Tests.Contracts;

/// <summary>Governance makes up an epoch (FlowEpoch.cdc, recoverEpoch).</summary>
public sealed class RecoveryContractTests
{
    private static readonly ServiceEvent.EpochCommit Keys = EpochPlanner.RootCommit(Root.Clock.Current);

    private static ServiceEvent.EpochRecover Recovery(params NodeId[] without) =>
        Planner.Recovery(Root.Clock.Current, 1, new View(300), Keys, 400, without);

    [Test]
    public void A_recovery_ends_votes_and_key_generation_and_begins_its_epoch()
    {
        SystemContracts recovered = InSetup.After(250, new ContractCall.RecoverEpoch(Recovery()));
        Assert.Multiple(() =>
        {
            Assert.That(InSetup.EventsAt(250, new ContractCall.RecoverEpoch(Recovery())).Single().Key,
                Is.EqualTo(Recovery().Key));
            Assert.That(recovered.EventsAt(251, Preparation), Is.Empty, "nobody votes for the aborted epoch");
            Assert.That(recovered.After(251, Preparation).Dkg!.Results, Is.Empty);
            Assert.That(recovered.EventsAt(318), Is.Empty);
            var next = (ServiceEvent.EpochSetup)recovered.EventsAt(319).Single();
            Assert.That((next.Counter, next.Views.FirstView.Value), Is.EqualTo((2, 400)));
            Assert.That(next.TargetEndTimeSeconds, Is.EqualTo(560), "the schedule goes on from the recovered epoch");
        });
    }

    [Test]
    public void A_recovery_is_valid_in_fallback_mode_and_uses_the_keys_again()
    {
        ServiceEvent.EpochRecover recovery = Recovery();
        Assert.Multiple(() =>
        {
            Assert.That(EpochValidity.Validate(recovery.Setup), Is.EqualTo(EpochEventFault.None));
            Assert.That(EpochValidity.Validate(recovery.Commit, recovery.Setup), Is.EqualTo(EpochEventFault.None));
            Assert.That(recovery.Setup.Views.FinalView, Is.EqualTo(new View(399)));
            Assert.That(recovery.Setup.TargetEndTimeSeconds, Is.EqualTo(480));
            Assert.That(recovery.Commit.GroupKey, Is.EqualTo(Keys.GroupKey));
            Assert.That(recovery.Commit.ShareHolders, Is.EqualTo(Keys.ShareHolders));
            Assert.That(recovery.Commit.Counter, Is.EqualTo(1));
            Assert.That(Recovery(new NodeId(2)).Setup.Participants.Select(p => p.Id), Does.Not.Contain(new NodeId(2)));
        });
    }

    [Test]
    public void A_recovery_has_the_current_members_that_have_not_unstaked([Values(1UL, 90UL)] ulong counter)
    {
        EpochPlanner planner = Planned([.. Nodes.Select((node, i) =>
            i is 0 or 4 ? node with { FirstEpoch = 1 } : i is 1 or 5 ? node with { LastEpoch = 0 } : node)]);
        ServiceEvent.EpochSetup current = RootOf(planner).Clock.Current;
        ServiceEvent.EpochCommit keys = EpochPlanner.RootCommit(current);
        ServiceEvent.EpochSetup setup = planner.Recovery(current, counter, new View(300), keys, 400, [new(6)]).Setup;
        Assert.That(setup.Participants.Select(member => member.Id.Index),
            Is.EqualTo(Enumerable.Range(0, Nodes.Length).Except([0, 1, 4, 5, 6])));
        Assert.That(setup.Clusters.SelectMany(cluster => cluster).Select(node => node.Index),
            Is.EquivalentTo(new[] { 7, 8, 9 }));
    }

    [TestCase(0UL, true)]
    [TestCase(1UL, true)]
    [TestCase(2UL, false)]
    public void Only_the_current_or_the_next_counter_is_accepted(ulong counter, bool isAccepted)
    {
        ContractCall.RecoverEpoch call =
            new(Planner.Recovery(Root.Clock.Current, counter, new View(300), Keys, 400, []));
        Assert.That(InSetup.EventsAt(250, call).OfType<ServiceEvent.EpochRecover>().Any(), Is.EqualTo(isAccepted));
        Assert.That(InSetup.After(250, call).Clock.Phase,
            Is.EqualTo(isAccepted ? ContractPhase.Staking : ContractPhase.Setup));
    }

    [Test]
    public void A_repeated_recovery_does_not_move_the_schedule_again()
    {
        ContractCall.RecoverEpoch call = new(Recovery()) { KeepsSchedule = true };
        SystemContracts retried = InSetup.After(250, call).After(260, call);
        Assert.That(((ServiceEvent.EpochSetup)retried.EventsAt(319).Single()).TargetEndTimeSeconds, Is.EqualTo(3 * 80));
    }

    [Test]
    public void The_ejection_of_a_whole_cluster_leaves_even_clusters()
    {
        NodeId[] ejected = [.. Recovery().Setup.Clusters[0]];
        ServiceEvent.EpochSetup[] setups = [Recovery(ejected).Setup, Planner.NextSetup(Root.Clock.Current, ejected)!];
        foreach (ServiceEvent.EpochSetup setup in setups)
        {
            Assert.That(EpochValidity.Validate(setup), Is.EqualTo(EpochEventFault.None));
            Assert.That(setup.Clusters.Select(cluster => cluster.Count), Is.EquivalentTo([1, 2]));
        }
    }

    [Test]
    public void A_recovery_that_nobody_prepared_is_none()
    {
        SystemContracts before = InSetup;
        Assert.That(before.EventsAt(250, new ContractCall.Recover(0, 0)), Is.Empty);
        Assert.That(before.After(250, new ContractCall.Recover(0, 0)), Is.EqualTo(before));
    }
}

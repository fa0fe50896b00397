namespace FlowSim.Tests.Oracles;

/// <summary>Oracles hold each view to its own committee.</summary>
public sealed class SuccessionTests
{
    private const ulong Old = 40;

    private static readonly RunSpec World = Some.World(8, views: Old) with
    {
        Nodes =
        [
            .. Some.Nodes(8).Select((node, i) => node with
            {
                FirstEpoch = i < 4 ? 0 : 1, LastEpoch = i < 4 ? 0 : int.MaxValue,
            }),
        ],
        Stop = new StopCondition(new View(70), SimTime.FromSeconds(1_000)),
    };

    private static readonly RunSpec NextIsDown = World with
    {
        NodeFaults = [new NodeFault.Crash(CorrectRuns.From(0), CorrectRuns.Of(8, 5, 6))],
    };

    [Test]
    public void Liveness_is_owed_by_the_committee_at_work()
    {
        var cast = new CheckedNodes(NextIsDown);
        var calm = new Stabilization(cast);
        Assert.That(calm.IsLivenessRequired);
        calm.SetCommittee(cast.CommitteeAt(new View(Old))!, SimTime.FromSeconds(32));
        Assert.That(calm.IsLivenessRequired, Is.False, "two of four are down");
        calm.SetCommittee(cast.CommitteeAt(new View(0))!, SimTime.FromSeconds(33));
        Assert.That(calm.LivenessRequiredFrom, Is.EqualTo(SimTime.FromSeconds(33)));
    }

    [Test]
    public void A_chain_that_stops_with_its_committee_breaks_nothing()
    {
        ulong highest = 0;
        Simulation.Run(NextIsDown,
        [
            new Listener(e => highest = e.Notice is Notice.Finalized { Block.View.Value: var view } ? view : highest),
            .. OracleCatalogue.All(NextIsDown),
        ]);
        Assert.That(highest, Is.InRange(30, Old));
    }

    [Test]
    public void A_committee_that_takes_over_and_does_nothing_is_found() => Assert.That(
        Watched.Break<ViewsAdvance>(World, Plant.Starting(start => start with
        {
            Epochs = new KnownEpochs([start.Epochs.All[0]]),
        })), Does.Contain("entered a higher view"));

    [Test]
    public void A_member_that_votes_on_after_its_epoch_is_found() => Assert.That(
        Watched.Break<OnlyMembersSpeak>(World, Plant.Starting(start => start with
        {
            Epochs = new KnownEpochs(start.Epochs.All.Select((epoch, i) => i == 0 ? epoch : epoch with
            {
                Committee = start.Epochs.All[0].Committee,
            })),
        })), Does.Contain("it is not in the committee"));

    [Test]
    public void A_certificate_of_an_epoch_that_nobody_committed_is_found()
    {
        var cast = new CheckedNodes(World,
            [CommittedEpoch.Planned(World.Nodes, World.Epochs, new KeyedRandom(World.Seed))[0]]);
        InvariantViolation? broken = Assert.Throws<InvariantViolation>(
            () => Simulation.Run(World, [new OracleDispatcher(cast, [new CertificatesAddUp(cast)])]));
        Assert.That(broken!.Message, Does.StartWith("certificates-add-up at ")
            .And.Contain("no committed epoch contains this view"));
    }

    [Test]
    public void Safety_is_owed_up_to_the_epoch_of_a_committee_of_liars()
    {
        RunSpec spec = World with { Liars = [new ByzantineBehaviour.VoteWithholder(CorrectRuns.Of(8, 5, 6))] };
        var cast = new CheckedNodes(spec);
        Assert.That(cast.IsSafetyGuaranteed(new View(Old - 1)));
        Assert.That(cast.IsSafetyGuaranteed(new View(Old)), Is.False);
    }
}

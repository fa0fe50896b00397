namespace FlowSim.Tests.ProtocolState;

/// <summary>Who is ready for the next version, as a pure function of blocks.</summary>
public sealed class ReadinessTests
{
    private static readonly VersionSupport Newer = new(0, 4, 4);

    /// <summary>Two consensus nodes of equal weight, both of whom must be ready within ten views.</summary>
    private static readonly KeyValueSnapshot Asked =
        SomeEpochs.In(EpochPhase.Staking) with { Readiness = new Readiness(1_000_000, 10) };

    [Test]
    public void The_last_word_of_enough_nodes_within_the_views_activates_the_next_version()
    {
        KeyValueSnapshot one = Next(Asked, 200, 0, 3);
        Assert.That((one.Upgrade, one.Readiness!.Ready.Count), Is.EqualTo(((VersionUpgrade?)null, 1)));
        Assert.That(Next(one, 209, 1, 3).Upgrade, Is.EqualTo(new VersionUpgrade(3, new View(310))),
            "as soon as an event could");
        Assert.That(Next(one, 210, 1, 3).Upgrade, Is.Null, "the first word is too old");
        Assert.That(Next(Next(one, 201, 0, 2), 202, 1, 3).Upgrade, Is.Null, "the first node went back");
        Assert.That(Next(one, 201, 1, 2).Upgrade, Is.Null, "the second has the old version");
    }

    [Test]
    public void Each_fork_counts_for_itself()
    {
        KeyValueSnapshot one = Next(Asked, 200, 0, 3);
        (KeyValueSnapshot left, KeyValueSnapshot right) = (Next(one, 201, 1, 3), Next(one, 202, 1, 2));
        Assert.That((left.VersionAt(new View(302)), right.VersionAt(new View(302))), Is.EqualTo((3UL, 2UL)));
        Assert.That(left.Id, Is.Not.EqualTo(right.Id));
    }

    [Test]
    public void After_an_activation_it_begins_anew()
    {
        KeyValueSnapshot due = Next(Next(Asked, 200, 0, 4), 201, 1, 4);
        KeyValueSnapshot active = Next(Next(due, 250, 0, 4), 302, 1, 4);
        Assert.That((active.Version, active.Readiness!.Ready.Count), Is.EqualTo((3UL, 1)), "for version 4");
        Assert.That(active.Upgrade!.Value.Version, Is.EqualTo(3));
    }

    private static KeyValueSnapshot Next(KeyValueSnapshot parent, ulong view, int by, ulong version) =>
        StateTransition.Next(parent, new View(view), [], Newer, new Signal(new NodeId(by), version)).Snapshot;
}

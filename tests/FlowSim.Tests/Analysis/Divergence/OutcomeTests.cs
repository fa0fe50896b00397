using FlowSim.Tests.Pipeline;
using FlowSim.Tests.ProtocolState;

namespace FlowSim.Tests.Divergence;

/// <summary>Each outcome by a trace told by hand, with nothing else counted beside it.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class OutcomeTests
{
    private readonly ToldUpgrade run = new();

    [Test]
    public void Every_outcome_receives_what_its_code_reads() => Assert.That(
        from kind in OutcomeCatalogue.All
        from type in Architecture.References.Of(kind.CreateCounter().GetType())
        where type.IsSubclassOf(typeof(Notice)) || type == typeof(ExecutedBlock) || type == typeof(ChunkVerdict)
        where !kind.Receives(type)
        select $"{kind.Name}: {type.Name}", Is.Empty);

    [Test]
    public void A_changed_copy_of_an_outcome_receives_every_rare_notice()
    {
        Assert.That(ChunkCrash.Kind.Receives(typeof(Notice.Unreadable)), Is.False);
        Assert.That((ChunkCrash.Kind with { CreateCounter = UnreadableMessage.Kind.CreateCounter })
            .Receives(typeof(Notice.Unreadable)));
    }

    [Test]
    public void Another_behaviour_with_the_same_outcome()
    {
        run.Start((8, 2), (12, 2));
        Block block = run.Finalize();
        run.Execute(8, 2, block).Approve(12, 8, block).Execute(9, 0, block);
        Assert.That(run.End().Counted, Is.EqualTo("harmless-exposures=2"));
        Assert.That(run.Starts[0] is { IsExposed: true, HasDiverged: false });
    }

    /// <summary>The second fork has not heard of the upgrade, and builds on after the first has made it.</summary>
    [Test]
    public void Forks_disagree_about_an_activation()
    {
        KeyValueSnapshot old = SomeEpochs.In(FlowSim.ProtocolState.EpochPhase.Staking);
        Block root = run.Finalize();
        Block ahead = SomeChain.On(root, StateOf(old with { Version = 3 }));
        Block other = SomeChain.On(root, StateOf(old), salt: 1);
        run.Say(0, new Notice.Built(ahead, SimTime.Zero)).Say(1, new Notice.Built(other, SimTime.Zero));
        Assert.That(run.Counted, Is.Empty, "a block of the same view goes back to nothing");
        run.Say(1, new Notice.Built(SomeChain.On(other, StateOf(old)), SimTime.Zero));
        Assert.That(run.End().Counted, Is.EqualTo("version-forks=1"));

        static Payload.Main StateOf(KeyValueSnapshot state) => new([], [], [], SomeChain.RootSeal, state);
    }

    [Test]
    public void One_execution_node_parts_from_the_others()
    {
        run.Start((8, 1), (9, 0), (10, 0));
        (Block one, Block two) = (run.Finalize(), run.Finalize());
        foreach (Block block in (Block[])[one, two])
            run.Execute(8, 1, block).Execute(9, 0, block).Execute(10, 0, block);
        Assert.That(run.End().Counted, Is.EqualTo("lone-execution-forks=1"), "the second block only inherits");
        Assert.That(run.Starts[0].InheritedResults, Is.EqualTo(1));
        Assert.That(run.Starts[0].IsUndetected);
    }

    [Test]
    public void Two_part_from_two()
    {
        run.Start((8, 1), (9, 1), (10, 0), (11, 0));
        Block block = run.Finalize();
        foreach (int node in (int[])[8, 9, 10, 11]) run.Execute(node, node < 10 ? 1 : 0, block);
        run.Say(1, new Notice.ExecutionFork(run.SealOf(8, block), run.SealOf(10, block)));
        Assert.That(run.End().Counted, Is.EqualTo("split-execution-forks=1"));
        Assert.That(run.Starts.Select(start => start.DetectedBy),
            Is.EqualTo(new[] { Detector.Suppressor, Detector.Suppressor, Detector.Nobody, Detector.Nobody }));
    }

    [Test]
    public void A_node_that_catches_up_parts_from_sealed_history()
    {
        run.Start((8, 1), (9, 0), (10, 0));
        Block block = run.Finalize();
        run.Execute(9, 0, block).Execute(10, 0, block);
        run.Finalize(9, block);
        run.Execute(8, 1, block).Say(8, new Notice.Diverged(run.SealOf(9, block), default));
        Assert.That(run.End().Counted, Is.EqualTo("catch-up-forks=1"));
        Assert.That(run.Starts[0].DetectedBy, Is.EqualTo(Detector.Checker));
    }

    [Test]
    public void All_executors_are_wrong_and_verifiers_refuse()
    {
        run.Start((8, 1), (9, 1), (12, 0));
        Block block = run.Finalize();
        run.Execute(8, 1, block).Execute(9, 1, block).FindFault(12, 8, block);
        Assert.That(run.End().Counted, Is.EqualTo("all-executors-wrong=1"));
        Assert.That(run.Starts[0].DetectedBy, Is.EqualTo(Detector.ChunkFault));
    }

    [Test]
    public void A_wrong_result_is_approved_and_sealed()
    {
        run.Start((8, 1), (9, 1), (12, 1));
        Block block = run.Finalize();
        run.Execute(8, 1, block).Execute(9, 1, block).Approve(12, 8, block);
        run.Finalize(8, block);
        Assert.That(run.End().Counted, Is.EqualTo("unnoticed-wrong-seals=1 wrong-approvals=1"));
        Assert.That(run.Starts.Count(start => start.IsUndetected), Is.EqualTo(3));
    }

    [Test]
    public void A_right_chunk_is_refused_by_those_who_should_approve()
    {
        ToldUpgrade told = new(1, [MissingApproval.Kind]);
        told.Start((8, 0), (9, 0), (12, 1), (13, 1));
        (Block one, Block two, Block three) = (told.Finalize(), told.Finalize(), told.Finalize());
        told.Execute(8, 0, one).Execute(8, 0, two).Execute(8, 0, three).FindFault(12, 8, one).FindFault(13, 8, one);
        told.FindFault(12, 8, two).Approve(14, 8, two).Wait(60).FindFault(12, 8, three);
        Assert.That(told.End().Counted, Is.EqualTo("missing-approvals=1"),
            "the second chunk has an approval, and the third may still get one");
    }

    [Test]
    public void A_third_of_the_consensus_weight_refuses()
    {
        run.Say(0, new Notice.StateMismatch(SomeChain.Root, 1));
        Assert.That(run.Counted, Is.Empty);
        run.Say(0, new Notice.StateMismatch(SomeChain.Root, 1)).Say(1, new Notice.StateMismatch(SomeChain.Root, 1));
        Assert.That(run.End().Counted, Is.EqualTo("proposals-refused=1"));
    }

    [Test]
    public void A_replica_refuses_what_becomes_final()
    {
        Block block = SomeChain.On(run.Head);
        run.Say(1, new Notice.StateMismatch(block, 1)).Say(0, new Notice.Finalized(block));
        Assert.That(run.End().Counted, Is.EqualTo("replicas-left-behind=1"));
    }

    [Test]
    public void A_follower_ends_over_a_state()
    {
        run.Stop(9, StopCause.Failure).Say(8, new Notice.StateMismatch(SomeChain.Root, 1)).Stop(8, StopCause.Failure);
        Assert.That(run.End().Counted, Is.EqualTo("followers-stopped=1"));
    }

    [Test]
    public void Software_that_is_too_old_ends() =>
        Assert.That(run.Stop(8, StopCause.Outdated).End().Counted, Is.EqualTo("outdated-stops=1"));

    [Test]
    public void An_older_image_does_not_start_on_a_migrated_database() =>
        Assert.That(run.Say(8, new Notice.RefusedToStart(0)).End().Counted, Is.EqualTo("refused-starts=1"));

    [Test]
    public void Consensus_loses_its_quorum()
    {
        run.Start((0, 0), (1, 0), (2, 0), (3, 0)).Stop(0);
        Assert.That(run.Counted, Is.Empty);
        run.Stop(1).Stop(2);
        Assert.That(run.End().Counted, Is.EqualTo("consensus-quorum-losses=1"));
    }

    [Test]
    public void A_cluster_loses_its_quorum()
    {
        for (int node = 4; node < 8; node++)
            run.Start(node, 0).Say(node, new Notice.OfCluster(new ClusterId(0), new Notice.Stopped()));
        run.Stop(4);
        Assert.That(run.Counted, Is.Empty);
        Assert.That(run.Stop(5).End().Counted, Is.EqualTo("cluster-quorum-losses=1"));
    }

    /// <summary>Who restarts one node after the other never has two of them down.</summary>
    [TestCase(0, 1, "consensus-quorum-losses")]
    [TestCase(4, 5, "cluster-quorum-losses")]
    public void A_node_that_is_back_as_another_goes_is_no_loss(int first, int second, string loss)
    {
        for (int node = first; node < first + 4; node++)
        {
            run.Start(node, 0);
            if (first > 0) run.Say(node, new Notice.OfCluster(new ClusterId(0), new Notice.Stopped()));
        }

        run.Stop(first).Say(second, new Notice.Stopped()).SayNow(first, new Notice.Started(true));
        Assert.That(run.Counted, Is.Empty);
        Assert.That(run.Stop(first).End().Counted, Is.EqualTo($"{loss}=1"));
    }

    [Test]
    public void One_executor_alone_gets_on()
    {
        SimTime second = default;
        for (int i = 0; i < 15; i++)
        {
            Block block = run.Wait(1).Finalize();
            run.Execute(8, 0, block);
            if (i < 3) second = run.Execute(9, 0, block).Now;
        }

        Assert.That(run.End().Counted, Is.EqualTo("execution-stalls=1"));
        Assert.That(run.Availability.Execution.Downtime(run.Now).Value,
            Is.EqualTo((run.Now - second).TotalSeconds - 10).Within(1e-9));
    }

    [Test]
    public void Fallback_mode_begins_while_nothing_is_sealed()
    {
        Block block = SomeChain.On(run.Head);
        var changed = new Notice.StateChanged(
            block, SomeEpochs.In(EpochPhase.Staking), SomeEpochs.In(EpochPhase.Fallback));
        Assert.That(new ToldUpgrade().Say(0, changed).End().Counted, Is.Empty, "it is early yet");
        run.Wait(10).Say(0, changed).Say(1, changed);
        Assert.That(run.End().Counted, Does.Match(@"(^| )sealing-halts-to-fallback=1\b"));
    }

    [TestCase(2UL, "")]
    [TestCase(1UL, "late-announcements=1")]
    public void A_boundary_is_sealed_when_its_height_is_executed(ulong height, string expected)
    {
        run.Start((8, 0));
        Block block = run.Finalize();
        run.Execute(8, 0, block);
        run.Finalize(8, block, Beacon(height));
        Assert.That(run.End().Counted, Is.EqualTo(expected));
    }

    [Test]
    public void A_protocol_upgrade_comes_too_late()
    {
        var asked = new ServiceEvent.ProtocolStateVersionUpgrade(3, new View(9));
        run.Say(0, new Notice.ServiceEventJudged(SomeChain.Root, asked, (byte)EventVerdict.Processed, 0));
        Assert.That(run.Counted, Is.Empty);
        var late = new Notice.ServiceEventJudged(SomeChain.Root, asked, (byte)EventVerdict.InvalidActivationView, 0);
        Assert.That(run.Say(0, late).Say(1, late).End().Counted, Is.EqualTo("late-announcements=1"));
    }

    [Test]
    public void A_new_node_executes_beyond_a_boundary_with_an_old_image()
    {
        run.Start((8, 0), (9, 0), (10, 1));
        Block one = run.Finalize();
        run.Execute(8, 0, one).Say(9, new Notice.Bootstrapped(one)).Say(10, new Notice.Bootstrapped(one));
        Block two = run.Finalize(8, one, Beacon(2));
        run.Execute(8, 0, two).Execute(9, 0, two, history: 8).Execute(10, 0, two, history: 8);
        Assert.That(run.End().Counted, Is.EqualTo("harmless-exposures=1 outdated-joiners=1"),
            "one is no new node, one has the image");
    }

    [Test]
    public void Another_outcome_is_a_class_and_a_line()
    {
        var own = new OutcomeKind("installs", "times", "images put on disks", () => new Installs());
        var with = new ToldUpgrade(1, [.. OutcomeCatalogue.All, own]);
        Assert.That(with.Say(8, new Notice.Installed(1)).End().Counted, Is.EqualTo("installs=1"));
    }

    private static ServiceEvent.VersionBeacon Beacon(ulong height) =>
        new([new VersionBoundary(new Height(height), "0.42.0")], 1);

    private sealed class Installs : IOutcome
    {
        public long Count { get; private set; }

        public void On(ObservedState scene, in TraceEvent entry) => Count += entry.Notice is Notice.Installed ? 1 : 0;
    }
}

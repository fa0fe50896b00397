namespace FlowSim.Tests.Networks;

/// <summary>Who is ejected has no part in the network any more, whatever its role.</summary>
internal sealed class EjectedRolesTests
{
    private static readonly Role[] Roles =
        [Role.Consensus, Role.Collection, Role.Execution, Role.Verification, Role.Access];

    /// <summary>flow-go's nodes renew their lists of peers when a phase of an epoch begins.</summary>
    [Test]
    public void It_is_heard_until_a_phase_begins([ValueSource(nameof(Roles))] Role role)
    {
        Ears ears = Ears.In(World(role, EjectionRule.AtNextPhase), role);
        Assert.That(ears.TakenBeforePhase, Is.Positive);
        Assert.That(ears.TakenAfterPhase, Is.Zero);
        Assert.That(ears.ThrownAway, Is.Positive);
    }

    [Test]
    public void Or_until_its_ejection_is_final([ValueSource(nameof(Roles))] Role role)
    {
        Ears ears = Ears.In(World(role, EjectionRule.AtSeal), role);
        Assert.That(ears.TakenBeforePhase + ears.TakenAfterPhase, Is.Zero);
        Assert.That(ears.ThrownAway, Is.Positive);
    }

    /// <summary>Its votes count as before while it is heard.</summary>
    [TestCase(EjectionRule.AtNextPhase)]
    [TestCase(EjectionRule.AtSeal)]
    public void Nobody_votes_for_its_blocks_in_a_cluster(EjectionRule rule)
    {
        RunSpec world = World(Role.Collection, rule);
        int ejected = EjectedIn(world, Role.Collection);
        var life = EpochLife.Of(world);
        HashSet<BlockId> refused = [];
        foreach (var (_, node, notice) in life.Heard<Notice.OfCluster>())
        {
            if (node == ejected && notice.Inner is Notice.Published { Block: var block }
                && life.Chain.FirstOrDefault(main => main.Id == ReferenceOf(block)) is { State: { } state }
                && state.IsEjected(new NodeId(ejected))) refused.Add(block.Id);
        }

        Assert.That(refused, Is.Not.Empty);
        Assert.That(life.Heard<Notice.OfCluster>().Where(e => e.Node != ejected
            && e.Notice.Inner is Notice.Voted { Vote.BlockId: var voted } && refused.Contains(voted)), Is.Empty);
        Assert.That(life.Heard<Notice.OfCluster>().Where(e => e.Notice.Inner is Notice.Finalized { Block: var final }
            && refused.Contains(final.Id)), Is.Empty);
    }

    /// <summary>A cluster that counted on it would lose each of its views.</summary>
    [Test]
    public void It_is_in_no_cluster_of_the_next_epoch()
    {
        EpochLife life = EpochLife.Of(EpochWorld.Of(4, epochs: 1, EpochWorld.At(2, Ejecting(7))));
        var next = new ClusterId(1);
        Notice.OfCluster[] said = [.. life.Heard<Notice.OfCluster>().Select(e => e.Notice)
            .Where(notice => notice.Cluster == next)];
        Assert.That(said.Count(notice => notice.Inner is Notice.Finalized), Is.GreaterThan(50));
        Assert.That(said.Where(notice => notice.Inner is Notice.TimedOut), Is.Empty);
    }

    [Test]
    public void Its_receipts_count_only_for_blocks_below()
    {
        RunSpec world = World(Role.Execution, EjectionRule.AtNextPhase);
        var ejected = new NodeId(EjectedIn(world, Role.Execution));
        ExecutionResult[] its = [.. EpochLife.Of(world).Chain
            .SelectMany(block => ((Payload.Main)block.Payload!).Receipts)
            .Where(receipt => receipt.Executor == ejected).Select(receipt => receipt.Result)];
        Assert.That(its, Is.Not.Empty);
        Assert.That(its.Where(result => result.State!.IsEjected(ejected)), Is.Empty);
    }

    [Test]
    public void It_is_given_only_chunks_of_blocks_below()
    {
        RunSpec world = World(Role.Verification, EjectionRule.AtNextPhase);
        int ejected = EjectedIn(world, Role.Verification);
        var life = EpochLife.Of(world);
        Dictionary<BlockId, CommittedState> states = life.Chain.ToDictionary(block => block.Id, block => block.State!);
        CommittedState[] its = [.. life.Heard<Notice.Approved>().Where(e => e.Node == ejected)
            .Select(e => states[e.Notice.Approval.BlockId])];
        Assert.That(its, Is.Not.Empty);
        Assert.That(its.Where(state => state.IsEjected(new NodeId(ejected))), Is.Empty);
    }

    /// <summary>Three check a chunk. With two left no consensus node can say who, not even after a restart.</summary>
    [Test]
    public void Without_enough_verifiers_the_chain_stops_for_good()
    {
        RunSpec world = EpochWorld.Of(4, epochs: 1, EpochWorld.At(5, Ejecting(10)));
        var life = EpochLife.Of(world.Down(60, 70, DiskLoss.Nothing, 0) with
        {
            Stop = new StopCondition(new View(EpochWorld.Views), SimTime.FromSeconds(120)),
        });
        Assert.That(life.Chain[^1].View.Value, Is.LessThan(40));
        Assert.That(life.Heard<Notice.Stopped>().Select(e => e.Node), Is.SupersetOf(new[] { 0, 1, 2, 3 }));
        Assert.That(life.Heard<Notice.Stopped>().Where(e => e.Node == 0).Select(e => e.At).Last(),
            Is.EqualTo(SimTime.FromSeconds(70)), "it starts again and ends at once");
    }

    private static ContractCall.Emit Ejecting(int node) => new(new ServiceEvent.EjectNode(new NodeId(node)));

    /// <summary>The last node of the role is ejected early in the staking phase; enough are left.</summary>
    private static RunSpec World(Role role, EjectionRule rule)
    {
        RunSpec small = EpochWorld.Of(5, epochs: 1).Until(120);
        RunSpec world = small with
        {
            Nodes =
            [
                .. small.Nodes, new NodeSpec("more-execution", Role.Execution, 100, 0, "operator"),
                new NodeSpec("more-verification", Role.Verification, 100, 0, "operator"),
            ],
        };
        return world with
        {
            Protocol = world.Protocol! with
            {
                Ejection = rule,
                Governance = [EpochWorld.At(2, Ejecting(EjectedIn(world, role)))],
            },
        };
    }

    private static int EjectedIn(RunSpec world, Role role) =>
        Enumerable.Range(0, world.Nodes.Count).Last(node => world.Nodes[node].Role == role);

    private static BlockId ReferenceOf(Block block) => ((Payload.OfCluster)block.Payload!).Collection.ReferenceId;

    /// <summary>What others take from the ejected node, each counted from when the ejection is final for it.</summary>
    private sealed class Ears(NodeId ejected) : INetworkProbe
    {
        private readonly HashSet<int> knowing = [];
        private readonly HashSet<int> inNextPhase = [];

        public int TakenBeforePhase { get; private set; }

        public int TakenAfterPhase { get; private set; }

        public int ThrownAway { get; private set; }

        public static Ears In(RunSpec world, Role role)
        {
            var ears = new Ears(new NodeId(EjectedIn(world, role)));
            Simulation.Run(world, [ears]);
            return ears;
        }

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is not Notice.StateChanged { After: KeyValueSnapshot after }) return;
            if (!after.IsEjected(ejected)) return;
            knowing.Add(entry.Node.Index);
            if (after.Epochs.Phase != EpochPhase.Staking) inNextPhase.Add(entry.Node.Index);
        }

        public void On(in DeliveryEvent passage)
        {
            if (passage.From != ejected.Index || passage.To == ejected.Index || passage.Message.IsCall
                || !knowing.Contains(passage.To)) return;
            if (passage.Stage == DeliveryStage.Ignored) ThrownAway++;
            if (passage.Stage != DeliveryStage.Taken) return;
            if (inNextPhase.Contains(passage.To)) TakenAfterPhase++;
            else TakenBeforePhase++;
        }
    }
}

using CsCheck;
using FlowSim.Tests.Networks;
using FlowSim.Tests.Oracles;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>The built-in rules keep every invariant under faults, and wrong versions of them do not.</summary>
public sealed class RuleSafetyTests
{
    /// <summary>Twins, which equivocate, and other Byzantine nodes; partitions, loss, delays and restarts.</summary>
    [Test, Long]
    public void Nodes_agree_in_drawn_storms([ValueSource(typeof(SomeRules), nameof(SomeRules.Names))] string rule)
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        (int blocks, int equivocations, int restarts) = (0, 0, 0);
        var count = new Listener(entry =>
        {
            blocks += entry is { Node.Index: 3, Notice: Notice.Finalized } ? 1 : 0;
            equivocations += entry.Notice is Notice.DoubleProposal ? 1 : 0;
            restarts += entry.Notice is Notice.Started { IsRestart: true } ? 1 : 0;
        });
        Gen<StormyWorld>[] kinds = [StormyWorld.Any, StormyWorld.Doubled, StormyWorld.Delayed];
        int worlds = TriedWorlds.Or(15, full: 45), leastBlocks = 1_000 * Math.Min(worlds, 45) / 45;
        for (int i = 0; i < worlds; i++)
        {
            StormyWorld world = kinds[i % kinds.Length].Generate(chance, null, out _);
            Assert.That(() => Simulation.Run(world.Spec().Under(rule),
                    [new OneChain(), count, .. OracleCatalogue.All(world.Declared().Under(rule))], world.Seams()),
                Throws.Nothing, world.ToString());
        }

        Assert.That((int[])[blocks / leastBlocks, equivocations, restarts], Is.All.Positive);
    }

    [Test, Long]
    public void All_roles_keep_the_invariants_across_epochs([Values] bool gossip)
    {
        PCG chance = PCG.Parse(gossip ? "0N0XIzNsQ0O2" : "5N0XIzNsQ0O3");
        int joined = 0;
        for (int i = 0; i < TriedWorlds.Or(1, full: 3); i++)
        {
            RunSpec spec = StormyEpochs.Any.Generate(chance, null, out _).Spec().Under("all");
            joined += (gossip ? spec.WithGossip() : spec).Trace().Count(entry => entry.Notice is Notice.Bootstrapped);
        }

        Assert.That(joined, Is.Positive);
    }

    [Long]
    [TestCase("upgrades-spork", "spork-refused-backup", typeof(Notice.Bootstrapped))]
    [TestCase("upgrades-at-heights", "joiner-snapshot", typeof(Notice.Bootstrapped))]
    [TestCase("upgrades-at-heights", "restored-keeps-both", typeof(Notice.Restored))]
    public void A_node_follows_the_leaders_after_a_spork_a_snapshot_or_a_backup(
        string file, string scenario, Type notice)
    {
        string path = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", file + ".yaml");
        RunSpec plain = Plan.Of(ShippedFile.Load(path)).First(run => run.Scenario.Name == scenario).Spec;
        int offline = plain.Nodes.Index().Last(node => node.Item.Role == Role.Consensus).Index;
        RunSpec spec = (plain with { NodeFaults = [.. plain.NodeFaults, .. plain.Without(offline).NodeFaults] })
            .Under(new ConsensusRules { BroadcastsQc = true, FinalizesOnQc = true, LeaderPenalty = 1_000 });
        List<TraceEvent> trace = spec.Trace();
        int last = trace.FindLastIndex(entry => notice.IsInstanceOfType(entry.Notice));
        Block[] after = [.. trace[last..].FinalizedBy(trace[last].Node.Index).Select(entry => entry.Block)];

        Assert.That(after, Has.Length.GreaterThan(10));
        Assert.That(after[^1].History!.Basis.Get(new NodeId(offline)).Count, Is.Positive);
    }

    /// <summary>It would otherwise tell its engine of the block a second time.</summary>
    [Test]
    public void A_follower_remembers_a_broadcast_qc_over_a_restart()
    {
        RunSpec spec = Some.World();
        KnownEpochs epochs = new NodeDirectory(spec).Epochs;
        Block root = Block.Root(default);
        Block first = Block.ChildOf(new View(1), root, QuorumCertificate.Trusted(root.View, root.Id),
            epochs.Leader(new View(1))!.Value);
        var qc = QuorumCertificate.Trusted(first.View, first.Id);
        Block second = Block.ChildOf(new View(2), first, qc, epochs.Leader(new View(2))!.Value);
        var rules = new ConsensusRules { FinalizesOnQc = true };
        var before = new Follower(Disk.Bootstrapped(root), epochs, null, null, rules, null);

        Assert.That(Effects(before, new Message.Certificate(qc)), Is.Zero);
        Assert.That(Effects(before, new Message.Proposal(first, null)), Is.EqualTo(1));
        Assert.That(Effects(new Follower(before.Disk, epochs, null, null, rules, null),
            new Message.Proposal(second, null)), Is.Zero);

        static int Effects(Follower follower, Message message)
        {
            var effects = new Effects();
            follower.Step(default, new Input(InputKind.Received, default, message), effects);
            return effects.Count;
        }
    }

    /// <summary>The wrong finalization comes in the step that builds the QC, before any block carries it.</summary>
    [Test]
    public void FinalityHasProof_is_broken_by_finalizing_on_a_qc_whose_views_are_not_consecutive()
    {
        RunSpec spec = Some.World().Without(6).Under("early");
        List<Notice> notices = [];
        TestHooks planted = Planted(SafetyConstants.FlowGo with { FinalityNeedsDirectChild = false });
        InvariantViolation broken = Assert.Throws<InvariantViolation>(() => Simulation.Run(
            spec, [new Listener(entry => notices.Add(entry.Notice)), .. OracleCatalogue.All(spec)], planted))!;

        Assert.That(broken.Oracle, Is.EqualTo("finality-has-proof"));
        Assert.That(notices[^3..^1].Select(notice => notice.GetType()),
            Is.EqualTo((Type[])[typeof(Notice.QcAssembled), typeof(Notice.Finalized)]));
    }

    [Test]
    public void LeadersFollowFinality_is_broken_by_reputation_from_unfinalized_blocks() => Assert.That(
        Watched.Break<LeadersFollowFinality>(Some.World().Without(6).Under("reputation"),
            Planted(SafetyConstants.FlowGo with { LeadersNeedFinality = false })),
        Does.Contain("the node has finalized only height"));

    [Test]
    public void OneContentPerBlock_is_broken_by_nodes_that_ignore_the_leader_rule() => Assert.That(
        Watched.Break<OneContentPerBlock>(
            Some.World().Under(new ConsensusRules { Leaders = new("turns", "", () => new UserRuleTests.InTurn()) }),
            TestHooks.Default with
            { MakeCore = start => new Replica(start with { Parameters = Parameters.Shipped }) }),
        Does.Contain("leads the view"));

    private static TestHooks Planted(SafetyConstants constants) =>
        TestHooks.Default with { MakeCore = start => new Replica(start with { Constants = constants }) };
}

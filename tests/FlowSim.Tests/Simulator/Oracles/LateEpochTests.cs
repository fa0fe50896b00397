using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Oracles;

/// <summary>Invariants with a deadline ask what a node knew then, not what it knows when they are checked.</summary>
public sealed class LateEpochTests
{
    private static readonly NodeId Late = new(2);

    private static readonly RunSpec World = Some.World(4, views: 1_000);

    [Test]
    [Long]
    public void A_node_that_learns_of_an_extension_after_its_timer_expired_violates_nothing()
    {
        using Tiny study = new("""
            format: 2
            scenarios:
              - name: s
                question: q
                profile: mainnet-2025
                nodes: { consensus: 5, collection: 2, execution: 3, verification: 4, access: 2 }
                pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
                processing: { load-state: 8s }
                seeds: [1]
                upgrade-study:
                  strategies: [protocol-version]
                  rollout: { waves: 2, over: 2m, never: 30%, staged: 2m }
                  restarts: { every: 5m }
                  restores: { every: 3m, backup-age: 30s }
                  joiners: { share: 20%, on-old-image: 100% }
                faults: [ { partition: [ { nodes: [consensus-001] }, { except: [consensus-001] } ], during: 0s..15s } ]
            """);
        (int code, _, string error) = study.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
    }

    /// <summary>The timer expires at 2 s, and then fires at least every 5 s.</summary>
    [TestCase(1, 2, null)]
    [TestCase(1, 3, "its timeout was at 2.000000000 s")]
    [TestCase(10, 15, null)]
    [TestCase(10, 16, "its timeout was at 15.000000000 s")]
    public void A_timeout_is_due_when_the_timer_first_fires_in_a_known_epoch(int learns, int timesOut, string? broken)
    {
        CheckedNodes checkedNodes = Ignorant();
        TimeoutsAreDue invariant = new(checkedNodes);
        View view = new(5);
        invariant.On(new TraceEvent(SimTime.Zero, Late,
            new Notice.EnteredView(view, new View(4), false, SimDuration.FromSeconds(2))));
        checkedNodes.RecordEpochsKnown(Late, new View(100), SimTime.FromSeconds(learns));
        Assert.That(ViolationOf(() => invariant.On(new TraceEvent(SimTime.FromSeconds(timesOut), Late,
            new Notice.TimedOut(new Message.Timeout(view, checkedNodes.Root.Qc, null, Late, 0))))),
            broken is null ? Is.Null : Does.Contain(broken));
    }

    [TestCase(9, "consensus-003")]
    [TestCase(11, null)]
    public void A_node_must_catch_up_with_a_block_if_it_knew_its_epoch_when_it_became_final(int learns, string? broken)
    {
        CheckedNodes checkedNodes = Ignorant();
        LaggardsCatchUp invariant = new(checkedNodes, new Stabilization(checkedNodes));
        Block block = checkedNodes.Root;
        while (block.Height.Value < 16) block = Block.ChildOf(block.View.Next, block, block.Qc, default, 0, null, true);
        foreach (int node in (int[])[0, 1, 3])
            invariant.On(new TraceEvent(SimTime.FromSeconds(10), new NodeId(node), new Notice.Finalized(block)));
        checkedNodes.RecordEpochsKnown(Late, new View(100), SimTime.FromSeconds(learns));
        Assert.That(ViolationOf(() => invariant.End(SimTime.FromSeconds(1_000))),
            broken is null ? Is.Null : Does.Contain(broken));
    }

    [Test]
    public void Each_view_is_known_since_the_first_news_of_it_after_the_last_restore()
    {
        CheckedNodes checkedNodes = Ignorant();
        SimTime Since(ulong view) => checkedNodes.KnownSince(Late, new View(view));
        checkedNodes.RecordEpochsKnown(Late, new View(100), SimTime.FromSeconds(1));
        checkedNodes.RecordEpochsKnown(Late, new View(200), SimTime.FromSeconds(2));
        checkedNodes.RecordEpochsKnown(Late, new View(200), SimTime.FromSeconds(3));
        Assert.That((Since(100), Since(101), Since(201)),
            Is.EqualTo((SimTime.FromSeconds(1), SimTime.FromSeconds(2), SimTime.Never)));
        checkedNodes.ForgetEpochs(Late);
        checkedNodes.RecordEpochsKnown(Late, new View(100), SimTime.FromSeconds(4));
        Assert.That((Since(100), Since(101)), Is.EqualTo((SimTime.FromSeconds(4), SimTime.Never)));
    }

    private static CheckedNodes Ignorant()
    {
        CheckedNodes checkedNodes = new(World);
        checkedNodes.ForgetEpochs(Late);
        return checkedNodes;
    }

    private static string? ViolationOf(Action check)
    {
        try
        {
            check();
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation.Message;
        }
    }
}

namespace FlowSim.Tests.HotStuff;

/// <summary>How certificates that others made bring a node into their view.</summary>
public sealed class CatchingUpTests
{
    private static readonly RunSpec Spec = Some.World(7);
    private static readonly KnownEpochs Members = KnownEpochs.Planned(Spec.Nodes, Spec.Epochs, new KeyedRandom(1));
    private static readonly Disk New = Disk.Bootstrapped(Block.Root(default));
    private static readonly TimeoutCertificate Tc = TimeoutCertificate.Trusted(new View(11), Qc(8));

    /// <summary>One object of a single signer is enough: both certificates in it are news.</summary>
    [Test]
    public void A_timeout_object_brings_a_node_that_fell_behind_into_its_view()
    {
        var replica = new Replica(new ReplicaStart(new NodeId(0), New, Members, Spec.Parameters,
            SafetyConstants.FlowGo));
        var effects = new Effects();
        var timeout = new Message.Timeout(new View(12), Qc(9), Tc, new NodeId(1), 0);
        replica.Step(SimTime.Zero, new Input(InputKind.Received, timeout.Signer, timeout), effects);

        Assert.That(Enumerable.Range(0, effects.Count).Select(i => effects[i].Payload).OfType<Notice.EnteredView>()
            .Select(entered => (entered.View.Value, entered.ByTc)), Is.EqualTo(new[] { (10UL, false), (12UL, true) }));
        Assert.That(replica.Disk.Liveness, Is.EqualTo(new LivenessData(new View(12), Qc(9), Tc)));
    }

    [Test]
    public void A_node_starts_in_the_newest_view_that_the_blocks_on_its_disk_justify()
    {
        var block = new Block(new BlockId(12), new View(12), new Height(1), Qc(9), new NodeId(1));
        Disk disk = New with { Proposals = [new Message.Proposal(block, Tc)] };
        Assert.That(disk.RecoverLiveness(Spec.Parameters.Pacemaker),
            Is.EqualTo(new LivenessData(new View(12), Qc(9), Tc)));
    }

    private static QuorumCertificate Qc(ulong view) => QuorumCertificate.Trusted(new View(view), new BlockId(view));
}

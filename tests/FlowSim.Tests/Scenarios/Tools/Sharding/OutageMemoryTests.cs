using System.Threading;
using FlowSim.Tests.Pipeline;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Sharding;

/// <summary>What nodes and observers keep for each unsealed block, which decides a long outage's memory.</summary>
public sealed class OutageMemoryTests
{
    private const int Results = 5;

    [Test]
    public void A_verifier_and_its_disks_share_one_record_of_each_result()
    {
        VerificationEngine stopped = VerifierWithUnsealedResults();
        var saved = (VerificationDisk)stopped.Saved!;
        object repaired = saved.Repaired(Remedy.VerifyAgain);
        VerificationEngine restarted = Verifier(repaired);

        RetainedHeap heap = new(stopped, saved, repaired, restarted, restarted.Saved!);
        Assert.That(heap.Count<ResultRecord>(), Is.EqualTo(Results));
    }

    [Test]
    public void A_change_to_a_shared_record_does_not_reach_the_disk()
    {
        var saved = (VerificationDisk)VerifierWithUnsealedResults().Saved!;
        ResultRecord onDisk = saved.Records[0];
        new VerifierResults(saved.Records, saved.LastSeal).Edit(onDisk.Result.Id)!.HasFault = true;
        Assert.That(onDisk.HasFault, Is.False);
    }

    /// <remarks>A block takes about 18 kB, and 1.2 records per verifier, as a verifier copies the records that it
    /// changes. One more copy of each record makes that 2.1.</remarks>
    [Test, Long]
    public void A_long_outage_retains_little_for_each_unsealed_block()
    {
        RunSpec spec = Plan.Of(Written.Load(LongOutageTests.Study("10s")))[0].Spec;
        (Census early, Census peak) = new OutageProbe(spec).Run();
        double verifiers = spec.Nodes.Count(node => node.Role == Role.Verification);

        Assert.That(peak.Unsealed, Is.GreaterThan(300), "unsealed blocks");
        Assert.That(peak.Records / verifiers / peak.Unsealed, Is.InRange(0.5, 1.6), "records per verifier and block");
        Assert.That((peak.Bytes - early.Bytes) / (peak.Unsealed - early.Unsealed), Is.LessThan(26_000),
            "bytes per block");
    }

    private static VerificationEngine VerifierWithUnsealedResults()
    {
        Block[] chain = SomeChain.Line(SomeChain.Root, Results);
        Block withReceipts = SomeResults.Bringing(chain[^1], [8], SomeResults.Executed(chain));
        VerificationEngine verifier = Verifier(disk: null);
        verifier.Finalized(SimTime.Zero, withReceipts, new Effects());
        return verifier;
    }

    private static VerificationEngine Verifier(object? disk)
    {
        VerificationEngine verifier = new(SomeChain.Start(SomeResults.Verifiers[0].Index, disk),
            VerificationSpec.FlowGo, new ChunkAssignments(SomeChain.Roster, 3), SomeResults.Machine());
        verifier.Start(SimTime.Zero, new Effects());
        return verifier;
    }

    private sealed record Census(long Unsealed, long Bytes, int Records);

    /// <summary>Measures a run's heap early in its outage, and when sealing resumes after the repair.</summary>
    private sealed class OutageProbe : IProbe
    {
        private const int EarlyBacklog = 100;

        private readonly EventLoop world;
        private Height finalized;
        private long unsealed;
        private Census? early;
        private Census? peak;

        public OutageProbe(RunSpec spec)
        {
            RunObserver observer = new(new RunKey("scenario", "set", spec.Seed), spec, 0);
            world = new EventLoop(spec, [this, observer, .. OracleCatalogue.All(spec)], TestHooks.Default, new());
        }

        public (Census Early, Census Peak) Run()
        {
            world.Run(CancellationToken.None);
            Assert.That(peak, Is.Not.Null, "sealing must halt and resume");
            return (early!, peak!);
        }

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is not Notice.Finalized { Block: { Payload: Payload.Main payload } block }) return;
            if (block.Height <= finalized) return;
            if (early is not null && payload.Seals.Count > 0) peak ??= TakeCensus();
            finalized = block.Height;
            unsealed = (long)(finalized.Value - payload.LastSeal.Height.Value);
            if (unsealed >= EarlyBacklog) early ??= TakeCensus();
        }

        private Census TakeCensus()
        {
            RetainedHeap heap = new(world);
            return new Census(unsealed, heap.Bytes, heap.Count<ResultRecord>());
        }
    }
}

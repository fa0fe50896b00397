using FlowSim.Tests.Networks;

namespace FlowSim.Tests.Timeline;

/// <summary>There are words for everything that a digest takes in.</summary>
public sealed class DeedTextTests
{
    private static readonly Message.Timeout Timeout =
        new(new View(9), QuorumCertificate.Trusted(new View(8), new BlockId(80)), null, new NodeId(1), 0);

    [Test]
    public void Every_kind_of_input_and_effect_has_its_own()
    {
        NodeDirectory directory = new(Some.World(views: 40));
        object[] whats =
        [
            "BeginAnew", Timeout,
            .. Enum.GetValues<InputKind>().Select(kind => (object)new Input(kind, new NodeId(1), kind switch
            {
                InputKind.Received => Timeout,
                InputKind.EngineTimerFired => TimerKind.Epoch,
                InputKind.JobDone => new Job.LoadState(),
                _ => null,
            })),
            .. Enum.GetValues<EffectKind>().Except([EffectKind.Report]).Select(kind => (object)new Effect(kind,
                new NodeId(1), SimTime.Never, kind switch
                {
                    EffectKind.SetEngineTimer => TimerKind.Epoch,
                    EffectKind.Begin => new Job.LoadState(),
                    EffectKind.Exit => StopCause.Crash,
                    _ => Timeout,
                })),
        ];
        Assert.That(whats.Select(
            what => DigestEntryText.Describe(new DigestEntry(SimTime.Zero, 0, 1, what), directory)), Is.Unique);
    }

    [Test]
    public void A_run_of_all_roles_can_be_told_whole()
    {
        NodeDirectory directory = new(FiveRoles.Spec);
        long deeds = 0;
        HashSet<string> digests = [];
        Simulation.Run(FiveRoles.Spec, [], TestHooks.Default with
        {
            DigestListener = (in DigestEntry deed, TraceDigest digest) =>
            {
                _ = DigestEntryText.Describe(deed, directory);
                if (deeds++ < 1_000) digests.Add(digest.Text);
            },
        });
        Assert.That(deeds, Is.GreaterThan(10_000));
        Assert.That(digests, Has.Count.EqualTo(1_000), "the digest takes each in before the next");
    }
}

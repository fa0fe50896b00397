namespace FlowSim.Tests.ProtocolState;

/// <summary>When a node's list of peers takes note of an ejection.</summary>
internal sealed class KnownPeersTests
{
    private static readonly NodeId Ejected = new(1);
    private static readonly Message Said = new Message.SyncRequest(default, 0);
    private static readonly Message Asked = new Message.Pipeline.SnapshotRequest(1);

    private static readonly EpochState Before = SomeEpochs.In(EpochPhase.Staking).Epochs;

    private static readonly EpochState After =
        SomeEpochs.In(EpochPhase.Staking).EpochsAfter(200, new ServiceEvent.EjectNode(Ejected));

    [TestCase(EjectionRule.AtNextPhase, false)]
    [TestCase(EjectionRule.AtSeal, false)]
    [TestCase(EjectionRule.AtSwitchover, true)]
    public void A_process_that_starts_knows_of_it(EjectionRule rule, bool isHeard)
    {
        var peers = new KnownPeers(rule, After);
        Assert.That(peers.Admits(Ejected, Said), Is.EqualTo(isHeard));
        Assert.That(peers.Admits(new NodeId(2), Said), Is.True);
        Assert.That(peers.Admits(Ejected, Asked), Is.True, "whoever calls is answered");
    }

    [TestCase(EjectionRule.AtNextPhase, EpochChange.Extended, true)]
    [TestCase(EjectionRule.AtNextPhase, EpochChange.FallbackTriggered, true)]
    [TestCase(EjectionRule.AtNextPhase, EpochChange.SetupPhaseStarted, false)]
    [TestCase(EjectionRule.AtNextPhase, EpochChange.CommittedPhaseStarted, false)]
    [TestCase(EjectionRule.AtNextPhase, EpochChange.Transition, false)]
    [TestCase(EjectionRule.AtSeal, EpochChange.Extended, false)]
    [TestCase(EjectionRule.AtSwitchover, EpochChange.Transition, true)]
    public void A_process_that_runs_hears_of_it(EjectionRule rule, EpochChange change, bool isHeard)
    {
        var peers = new KnownPeers(rule, Before);
        peers.Refresh(After, [change]);
        Assert.That(peers.Admits(Ejected, Said), Is.EqualTo(isHeard));
    }
}

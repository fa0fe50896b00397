using FlowSim.Tests.ProtocolState;
using static FlowSim.Epochs.DkgProgress;

namespace FlowSim.Tests.Epochs;

/// <summary>The states of a beacon key (storage/badger/dkg_state.go, module/dkg/recovery.go).</summary>
internal sealed class BeaconKeyTests
{
    private const ulong Old = 7;
    private const ulong New = 8;

    private static readonly NodeId Holder = new(0);
    private static readonly NodeId Outsider = new(5);

    /// <summary>A node with a key for epoch 1.</summary>
    private static readonly BeaconKeys Before = BeaconKeys.None.With(new BeaconKey(1, Committed, Old, true));

    [Test]
    public void A_committed_key_is_final([Values] DkgProgress later) =>
        Assert.That(Before.With(new BeaconKey(1, later, New, true)).Find(1), Is.EqualTo(Before.Find(1)));

    [TestCase(null, New, null)]
    [TestCase(Started, New, Started)]
    [TestCase(Failed, New, Failed)]
    [TestCase(Completed, New, Committed)]
    [TestCase(Completed, Old, Failed)]
    [TestCase(Committed, New, Committed)]
    public void A_commit_confirms_only_a_completed_key_that_matches(DkgProgress? from, ulong key, DkgProgress? to) =>
        Assert.That(In(from).AfterCommit(Commit(key), Holder).Find(2)?.Progress, Is.EqualTo(to));

    [Test]
    public void A_commit_confirms_no_key_without_a_share_or_a_place_in_the_committee()
    {
        BeaconKeys shareless = Before.With(new BeaconKey(2, Completed, New, false));
        Assert.That(shareless.AfterCommit(Commit(New), Holder).Find(2)?.Progress, Is.EqualTo(Failed));
        Assert.That(In(Completed).AfterCommit(Commit(New), Outsider).Find(2)?.Progress, Is.EqualTo(Failed));
    }

    [TestCase(null, Old)]
    [TestCase(Started, Old)]
    [TestCase(Failed, Old)]
    [TestCase(Completed, Old)]
    [TestCase(Committed, New)]
    public void A_recovery_replaces_every_key_but_a_committed_one(DkgProgress? from, ulong kept) =>
        Assert.That(In(from).AfterRecovery(1, Commit(Old), Holder).Find(2),
            Is.EqualTo(new BeaconKey(2, Committed, kept, true)));

    [Test]
    public void A_recovery_needs_a_safe_current_key_that_the_next_epoch_lists()
    {
        BeaconKeys unconfirmed = BeaconKeys.None.With(new BeaconKey(1, Completed, Old, true));
        BeaconKeys[] after =
        [
            BeaconKeys.None.AfterRecovery(1, Commit(Old), Holder), unconfirmed.AfterRecovery(1, Commit(Old), Holder),
            Before.AfterRecovery(1, Commit(New), Holder), Before.AfterRecovery(1, Commit(Old), Outsider),
        ];
        Assert.That(after.Select(keys => keys.Find(2)), Is.All.Null);
    }

    private static BeaconKeys In(DkgProgress? progress) =>
        progress is { } dkgProgress ? Before.With(new BeaconKey(2, dkgProgress, New, true)) : Before;

    private static ServiceEvent.EpochCommit Commit(ulong key) =>
        SomeEpochs.Commit(SomeEpochs.Setup(2, SomeEpochs.Final + 1)) with { GroupKey = key };
}

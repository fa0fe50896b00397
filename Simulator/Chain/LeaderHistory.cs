namespace FlowSim.Chain;

/// <summary>
/// The leaders that failed to get a block onto this block's chain. Kept only in runs with a custom leader selection
/// rule.
/// </summary>
/// <remarks>
/// Like the protocol state, the history is derived from the block's ancestors and stored with the block, so that
/// restarts, backups and snapshots preserve it. A spork's root has no history.
/// </remarks>
/// <param name="Basis">The failures used to select this block's leader: its parent's <paramref name="Final"/>.</param>
/// <param name="Final">The failures as of the newest ancestor that every node with this block has finalized.</param>
/// <param name="OfParent">The failures as of the parent.</param>
/// <param name="Own">The failures as of this block.</param>
internal sealed record LeaderHistory(
    FailedLeaders Basis, FailedLeaders Final, FailedLeaders OfParent, FailedLeaders Own)
{
    private static readonly LeaderHistory Empty =
        new(FailedLeaders.None, FailedLeaders.None, FailedLeaders.None, FailedLeaders.None);

    public static LeaderHistory Of(Block block) => block.History ?? Empty;
}

/// <summary>The leaders of the views that added no block to a chain.</summary>
/// <param name="AsOf">The height of the chain's last block.</param>
/// <param name="Records">One record per node that ever failed. Shared between blocks, and never changed.</param>
internal sealed record FailedLeaders(Height AsOf, (NodeId Node, LeaderFailures Failures)[] Records)
{
    public static readonly FailedLeaders None = new(default, []);

    public LeaderFailures Get(NodeId node)
    {
        foreach ((NodeId other, LeaderFailures failures) in Records)
        {
            if (other == node) return failures;
        }

        return default;
    }

    public FailedLeaders With(NodeId node, LeaderFailures failures) =>
        this with { Records = [.. Records.Where(record => record.Node != node), (node, failures)] };
}

/// <summary>What the finalized chain shows of one leader's failed views.</summary>
/// <param name="Count">
/// The number of failed views. Of consecutive failed views, only the last counts: votes go to the next view's leader,
/// so a faulty leader can also make the view before its own fail.
/// </param>
/// <param name="LastView">The latest failed view; 0 if there is none.</param>
/// <param name="HasVotedSince">Whether the node has signed a QC of a later view.</param>
public readonly record struct LeaderFailures(int Count, ulong LastView, bool HasVotedSince);

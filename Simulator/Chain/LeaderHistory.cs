namespace FlowSim.Chain;

/// <summary>The failed leaders of a block's chain. Only runs with a leader rule have it.</summary>
/// <remarks>Like the protocol state, it is derived from the block's ancestors and stored with the block, so that
/// restarts, backups and snapshots preserve it. A spork's root has none.</remarks>
/// <param name="Basis">The failures used to select this block's leader: its parent's <paramref name="Final"/>.</param>
/// <param name="Final">As of the newest ancestor that every node with this block has finalized.</param>
/// <param name="OfParent">As of the parent.</param>
/// <param name="Own">As of this block.</param>
internal sealed record LeaderHistory(
    FailedLeaders Basis, FailedLeaders Final, FailedLeaders OfParent, FailedLeaders Own)
{
    private static readonly LeaderHistory Empty =
        new(FailedLeaders.None, FailedLeaders.None, FailedLeaders.None, FailedLeaders.None);

    public static LeaderHistory Of(Block block) => block.History ?? Empty;
}

/// <summary>The leaders whose views are missing from a chain.</summary>
/// <param name="AsOf">The height of the chain's last block.</param>
/// <param name="Records">One per node that ever failed. Shared between blocks, and never changed.</param>
internal sealed record FailedLeaders(Height AsOf, (NodeId Node, LeaderFailures Failures)[] Records)
{
    public static readonly FailedLeaders None = new(default, []);

    public LeaderFailures Of(NodeId node)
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
/// <param name="Count">How many of its views failed. Of consecutive failed views, only the last one counts: the view
/// before it may have lost its votes to that leader.</param>
/// <param name="LastView">The last of them; 0 if there is none.</param>
/// <param name="HasVotedSince">Whether the node has signed a QC of a later view.</param>
public readonly record struct LeaderFailures(int Count, ulong LastView, bool HasVotedSince);

namespace FlowSim.Upgrades;

/// <summary>The node state that stop control reads: finalized blocks, executed blocks and version beacons.</summary>
internal interface IExecutionKnowledge
{
    /// <summary>The newest version beacon sealed at or below a height.</summary>
    SealedBeacon? Highest(Height height);

    /// <summary>The finalized block at a height; null if unknown.</summary>
    BlockId? FinalizedAt(Height height);

    bool IsExecuted(BlockId block);
}

/// <summary>What the node does after a step of its stop control.</summary>
internal enum StopEffect : byte
{
    None,

    /// <summary>The process exits as planned.</summary>
    Exit,

    /// <summary>The process crashes because a required block is unknown.</summary>
    Fail,
}

/// <summary>A stop control transition: the next state and its effect.</summary>
internal readonly record struct StopStep(StopControl Control, StopEffect Effect);

/// <summary>Decides at which height an execution node stops executing (engine/execution/ingestion/stop).</summary>
/// <remarks>
/// <para>Immutable: each step returns a new value. It does not survive a restart; the version beacons do.</para>
/// <para>Only a minimum version is enforced: the node stops at the first boundary above its version. Nothing keeps it
/// from executing heights for which it is too new.</para>
/// <para>As in flow-go, if finalization is already past the stop height, the node checks the wrong block: it stops if
/// the finalized block's parent is executed, not if the last block below the stop height is. The node may then neither
/// stop nor execute.</para>
/// </remarks>
/// <param name="NodeVersion">The software version; if null, version beacons are ignored.</param>
/// <param name="ExitsAtBoundary">Whether the process exits at a beacon's stop height; always true in flow-go.</param>
/// <param name="IsStopped">Whether the node has stopped executing.</param>
internal sealed record StopControl(SemanticVersion? NodeVersion, bool ExitsAtBoundary = true, bool IsStopped = false)
{
    /// <summary>How many blocks beyond the boundary this node stops; 0 in flow-go.</summary>
    public ulong BlocksPastBoundary { get; init; }

    public StopBoundary Boundary { get; init; }

    /// <summary>The height of the block that sealed the last version beacon processed.</summary>
    internal Height? LastBeaconSealHeight { get; private init; }

    /// <summary>Sets a stop height at the operator's request.</summary>
    /// <returns>The updated control; null if the stop cannot be changed.</returns>
    public StopControl? Set(Height beforeHeight, bool exits) =>
        TryChange(new StopBoundary(beforeHeight, exits, StopSource.Manual));

    /// <summary>Whether a block may be executed; a refusal makes the stop height immutable.</summary>
    /// <param name="next">The updated control.</param>
    public bool MayExecute(Height height, out StopControl next)
    {
        next = this;
        if (IsStopped) return false;
        if (Boundary.BeforeHeight is not { } stop || height < stop) return true;
        next = this with { Boundary = Boundary with { IsFixed = true } };
        return false;
    }

    /// <summary>Handles a finalized block. At start-up it is called with the latest finalized block.</summary>
    /// <param name="knowledge">The node's state, including this block.</param>
    public StopStep OnFinalized(Height height, BlockId parent, IExecutionKnowledge knowledge)
    {
        if (IsStopped || Boundary.LastBlock is not null) return new StopStep(this, StopEffect.None);
        StopControl next = ApplyNewestBeacon(height, knowledge);
        if (next.Boundary.BeforeHeight is not { } stop || height < stop) return new StopStep(next, StopEffect.None);

        BlockId? last = null;
        if (height == stop) last = parent;
        else if (stop.Value > 0) last = knowledge.FinalizedAt(new Height(stop.Value - 1));
        if (last is null) return new StopStep(next, StopEffect.Fail);
        next = next with { Boundary = next.Boundary with { LastBlock = last } };
        return knowledge.IsExecuted(parent) ? next.StopNow() : new StopStep(next, StopEffect.None);
    }

    /// <summary>Handles an executed block: the node stops if it is the last one below the stop height.</summary>
    public StopStep OnExecuted(BlockId block, Height height) =>
        !IsStopped && Boundary.LastBlock == block && Boundary.BeforeHeight == height.Next
            ? StopNow()
            : new StopStep(this, StopEffect.None);

    /// <summary>The stop height for a version beacon's first boundary that requires a newer version; null for
    /// none.</summary>
    public Height? StopHeightIn(ServiceEvent.VersionBeacon beacon)
    {
        foreach (VersionBoundary boundary in beacon.Boundaries)
        {
            if (NodeVersion?.CompareTo(SemanticVersion.Parse(boundary.Version)) < 0)
                return new Height(boundary.Height.Value + BlocksPastBoundary);
        }

        return null;
    }

    private StopStep StopNow() =>
        new(this with { IsStopped = true }, Boundary.Exits ? StopEffect.Exit : StopEffect.None);

    private StopControl ApplyNewestBeacon(Height height, IExecutionKnowledge knowledge)
    {
        if (NodeVersion is null || LastBeaconSealHeight >= height) return this;
        if (knowledge.Highest(height) is not { } newest || LastBeaconSealHeight >= newest.SealHeight) return this;
        StopControl seen = this with { LastBeaconSealHeight = newest.SealHeight };
        var requested = new StopBoundary(StopHeightIn(newest.Beacon), ExitsAtBoundary, StopSource.VersionBeacon);
        return seen.TryChange(requested) ?? seen;
    }

    /// <summary>Sets a new stop boundary; null if refused. An operator and a version beacon can move each other's stop
    /// only to an earlier height.</summary>
    private StopControl? TryChange(StopBoundary boundary)
    {
        if (IsStopped || Boundary.IsFixed) return null;
        bool isAllowed = Boundary.BeforeHeight is not { } stop || Boundary.Source == boundary.Source
            || boundary.BeforeHeight < stop;
        return isAllowed ? this with { Boundary = boundary } : null;
    }
}

/// <summary>The origin of an execution node's stop request.</summary>
internal enum StopSource : byte
{
    Nobody,
    Manual,
    VersionBeacon,
}

/// <summary>Where an execution node stops (flow-go stop_control.go).</summary>
/// <param name="BeforeHeight">The first height that it does not execute; null for no stop.</param>
/// <param name="Exits">Whether the process exits there, or only stops executing.</param>
/// <param name="IsFixed">Whether it is immutable because a block was already refused.</param>
/// <param name="LastBlock">The last block to execute; null until finalization reaches the stop height.</param>
internal readonly record struct StopBoundary(
    Height? BeforeHeight, bool Exits, StopSource Source, bool IsFixed = false, BlockId? LastBlock = null);

/// <summary>Which roles besides execution stop at a version boundary, and how many blocks past it. Null means that a
/// role's nodes do not stop.</summary>
internal sealed record RoleStops(
    StopRange? Collection = null, StopRange? Consensus = null, StopRange? Verification = null, StopRange? Access = null)
{
    /// <summary>The largest stop offset of any role, in blocks.</summary>
    public ulong Farthest =>
        new[] { Collection, Consensus, Verification, Access }.Max(range => range?.Last ?? 0);

    /// <summary>How many blocks past a boundary a role's nodes stop; null if the role is not configured here.</summary>
    public StopRange? Find(Role role) => role switch
    {
        Role.Collection => Collection,
        Role.Consensus => Consensus,
        Role.Verification => Verification,
        Role.Access => Access,
        _ => null,
    };
}

/// <summary>A range of block offsets past a boundary, over which a role's nodes stop in turn.</summary>
/// <param name="First">Where the first node stops.</param>
/// <param name="Last">Where the last node stops; equal to the first when all stop at once.</param>
[StoredAs("Stretch")]
internal readonly record struct StopRange(ulong First, ulong Last)
{
    /// <summary>How many blocks past the boundary a node stops.</summary>
    public ulong OffsetOf(Rank rank) =>
        rank.Total < 2 ? First : First + (Last - First) * (ulong)rank.Place / (ulong)(rank.Total - 1);
}

/// <summary>A node's index within its role, in population order.</summary>
/// <param name="Place">Zero-based.</param>
/// <param name="Total">The role's node count.</param>
internal readonly record struct Rank(int Place, int Total)
{
    public static Rank[] Among(IReadOnlyList<NodeSpec> nodes)
    {
        int[] counts = new int[(int)Role.Access + 1];
        int[] places = [.. nodes.Select(node => counts[(int)node.Role]++)];
        return [.. places.Select((place, node) => new Rank(place, counts[(int)nodes[node].Role]))];
    }
}

using FlowSim.Faults;
using static System.FormattableString;

namespace FlowSim.Analysis.Measures;

/// <summary>How a <see cref="StallCause"/> is treated when a stall is attributed and converted to real time.</summary>
[Flags]
internal enum CauseTrait : byte
{
    None = 0,

    /// <summary>The cause often follows another one, and so does not replace that one at the end of a run.</summary>
    Vague = 1,

    /// <summary>More nodes become involved while the cause lasts, so the stall is not described by its commonest set of
    /// nodes.</summary>
    Accumulates = 2,

    /// <summary>A role has too few nodes online, whichever they are.</summary>
    LacksNodes = 4,

    /// <summary>Unavailable leaders slow the chain down, and no single node's return ends the stall.</summary>
    LacksLeaders = 8,

    /// <summary>The block concerned stays unsealed, whatever happens to later blocks.</summary>
    BlocksSeal = 16,

    /// <summary>Transactions reach no cluster's pool.</summary>
    TurnsClientsAway = 32,

    /// <summary>The cause only says where the chain waits, although all nodes that it needs are working. A short wait
    /// of this kind is normal after any other cause, and under load.</summary>
    Residual = 64 | Vague,
}

/// <summary>The wording and traits of a <see cref="StallCause"/>.</summary>
/// <param name="Name">The cause's name where stalls are counted, such as "a lost quorum".</param>
/// <param name="Reason">The words after "because", such as "consensus lost its quorum"; null if no cause is known.
/// </param>
internal sealed record CauseRow(string Name, string? Reason, CauseTrait Traits = CauseTrait.None);

/// <summary>The table of the causes of stalls. Every list of causes is derived from it.</summary>
internal static class StallCauses
{
    private static readonly (FaultKinds Kind, string Name)[] FaultNames =
    [
        (FaultKinds.PacketLoss, LinkFault.PacketLoss.Name), (FaultKinds.MessageLoss, LinkFault.Loss.Name),
        (FaultKinds.SlowLinks, LinkFault.Slow.Name), (FaultKinds.Partition, $"a {LinkFault.Cut.Name}"),
        (FaultKinds.SlowNodes, "slow nodes"), (FaultKinds.ByzantineNodes, "Byzantine nodes"),
    ];

    private static readonly CauseRow[] Table =
        [.. Enum.GetValues<StallCause>().Select(cause => new Blocker(cause, Height: 0, Nodes: []).Row())];

    public static CauseRow Row(this StallCause cause) => Table[(int)cause];

    public static bool HasTrait(this StallCause cause, CauseTrait trait) => cause.Row().Traits.HasFlag(trait);

    /// <summary>The row of a blocker's cause, with its block, chunk or epoch in the reason.</summary>
    /// <param name="omitsDetails">Whether to leave those out, as the reason stands for several runs.</param>
    public static CauseRow Row(this Blocker blocker, bool omitsDetails = false)
    {
        CauseRow row = RowOfCause(blocker, omitsDetails);
        if (row.Traits.HasFlag(CauseTrait.Residual)) return WithFaults(row, blocker.Faults);
        // A refusal or two differing results keep a block unsealed, whichever other nodes are lost.
        if (row.Traits.HasFlag(CauseTrait.BlocksSeal)) return row;
        if (blocker.Nodes.Any(node => node.How is NodeStallState.CrashedOnChunk))
            return After("crashes", "a bug crashed nodes");
        // A fork makes every consensus node exit, whichever others are offline.
        if (blocker.Cause is StallCause.ExecutionFork) return row;
        return blocker.Nodes.FirstOrDefault(node => node.How is NodeStallState.BrokenImage).Image is { } image
            ? After("failed starts", $"image {image} failed to start") : row;

        CauseRow After(string origin, string clause) =>
            row with { Name = $"{row.Name} after {origin}", Reason = $"{clause} and {row.Reason}" };
    }

    private static CauseRow WithFaults(CauseRow row, FaultKinds faults)
    {
        if (faults is FaultKinds.None) return row;
        string names = string.Join(" and ",
            FaultNames.Where(name => faults.HasFlag(name.Kind)).Select(faultName => faultName.Name));
        return row with { Name = $"{row.Name} with {names}", Reason = $"{row.Reason} in a network with {names}" };
    }

    private static CauseRow RowOfCause(Blocker blocker, bool omitsDetails)
    {
        string block = omitsDetails ? "a block" : Invariant($"block {blocker.Height}");
        string chunk = omitsDetails ? "a chunk" : Invariant($"chunk {blocker.Index} of {block}");
        string cluster = omitsDetails ? "a cluster" : Invariant($"cluster {blocker.Index}");
        string neededOfExecutors = blocker.IsExecuted ? "chunk data" : "a result";
        return blocker.Cause switch
        {
            StallCause.NotIdentified => new("cause not identified", Reason: null, CauseTrait.Residual),
            StallCause.NotExecuted => Residual("a wait for execution", $"{block} waited for execution"),
            StallCause.UnavailableGuarantors => Residual("unavailable guarantors",
                $"{block} waited for a collection from unavailable collection nodes"),
            StallCause.ReceiptsNotIncluded =>
                Residual("a wait for receipts", $"the receipts for {block} waited for inclusion in a block"),
            StallCause.NotVerified => Residual("a wait for verification", $"{chunk} waited for verification"),
            StallCause.LostApprovals => Residual("lost approvals", $"consensus nodes lost the approvals for {block}"),
            StallCause.SealNotIncluded =>
                Residual("a wait for the seal", $"{block} was approved but waited for a leader to seal it"),
            StallCause.NotForwarded => new("a wait for access nodes",
                "transactions waited between access and collection nodes",
                CauseTrait.Residual | CauseTrait.TurnsClientsAway),
            StallCause.TimedOutViews => Residual("timed-out views", "views timed out"),
            StallCause.LongViews => Residual("long views", "views were slow"),
            StallCause.RefusedChunk => new("a refused chunk", $"verifiers refused {chunk}",
                CauseTrait.Accumulates | CauseTrait.BlocksSeal),
            StallCause.UnavailableVerifiers when AnyNodeIs(NodeStallState.AbsentSealer) =>
                new("unavailable verifiers and consensus nodes",
                    $"the verifiers of {chunk} and the consensus nodes that require no approvals were unavailable"),
            StallCause.UnavailableVerifiers =>
                new("unavailable verifiers", $"the verifiers of {chunk} were unavailable"),
            StallCause.DroppedApprovals => new("approvals dropped after a live change to 0",
                $"a live change to 0 approvals made consensus nodes drop those that {block} still needed",
                CauseTrait.BlocksSeal),
            StallCause.MissingChunkData => new("missing chunk data", $"no execution node could serve {chunk}"),
            StallCause.MissingCollection when AllNodesAre(NodeStallState.Departed) =>
                new("a collection whose guarantors have left",
                    $"all guarantors of a collection of {block} had left the network"),
            StallCause.MissingCollection when AllNodesAre(NodeStallState.Leaving) => new("leaving execution nodes",
                $"{block} needed leaving execution nodes, which collection nodes no longer served"),
            StallCause.MissingCollection => new("a missing collection", $"no node could serve a collection of {block}"),
            StallCause.TooFewExecutionNodes => new("too few execution nodes",
                "too few execution nodes "
                    + (omitsDetails ? "were available" : $"could supply {neededOfExecutors} for {block}"),
                CauseTrait.LacksNodes),
            StallCause.NoMatchingResults => new("no two execution nodes have the same result",
                $"no two execution nodes have the same result for {block}", CauseTrait.BlocksSeal),
            StallCause.ExecutionFork =>
                new("an execution fork", omitsDetails ? "of an execution fork" : $"of an execution fork at {block}"),
            // These two errors make every running consensus node exit, so it does not matter why others are offline.
            StallCause.LostQuorum when AnyNodeIs(NodeStallState.LacksVerifiers) => new("too few verification nodes",
                "too few verification nodes remained for a chunk, so consensus nodes exited", CauseTrait.LacksNodes),
            StallCause.LostQuorum when AnyNodeIs(NodeStallState.SawEarlyRecovery) =>
                new("a recovery in the staking phase",
                "an epoch recovery was sealed in the staking phase, so nodes exited", CauseTrait.LacksNodes),
            StallCause.LostQuorum => new("a lost quorum", "consensus lost its quorum", CauseTrait.LacksNodes),
            StallCause.LostClusterQuorum => new("a lost cluster quorum", $"{cluster} lost its quorum"),
            StallCause.MissingBeaconKeys => new("missing beacon keys", "too few nodes had a random beacon key"),
            StallCause.UnavailableLeaders => new("unavailable leaders", "leaders were unavailable",
                CauseTrait.Vague | CauseTrait.Accumulates | CauseTrait.LacksLeaders),
            StallCause.TimeoutBackOff => new("timeout back-off", "leaders were unavailable and the timeout backed off"
                + (omitsDetails ? "" : Invariant($" to {blocker.Timeout.TotalSeconds:0.#} s")),
                CauseTrait.LacksLeaders),
            StallCause.ShortTimeout => new("a timeout that is too short", "the timeout was too short for a view"),
            StallCause.Repair => new("a repair", "a repair stopped nodes that were working", CauseTrait.LacksNodes),
            StallCause.OversizedProposal => new("oversized proposals", "proposals were too large for gossip"),
            StallCause.MessageFormat => Residual("a message format", "nodes could not read a message format"),
            StallCause.NoCommittedEpoch => new("no committed epoch", "the views ran past the last committed epoch"),
            StallCause.EpochFallback =>
                new("a missed commit deadline", Invariant($"epoch {blocker.Index} was not committed by its deadline")),
            StallCause.FailedDkg => new("a failed DKG",
                omitsDetails ? "the DKG failed" : Invariant($"the DKG for epoch {blocker.Index} failed")),
            StallCause.MissingRootQc => new("a missing root QC", "a cluster of the next epoch got no root QC"),
            StallCause.InvalidEpochEvent => new("an invalid epoch event", $"{block} sealed an invalid epoch event"),
            StallCause.InvalidVersionBeacon => new("an invalid version beacon",
                "an invalid version beacon failed the system transaction, which prepares the next epoch"),
            StallCause.LateVerifiers => new("late verifiers", "the drain waited for late verifiers",
                CauseTrait.Accumulates),
            StallCause.UnavailableAccessNodes => new("unavailable access nodes", "access nodes were unavailable",
                CauseTrait.TurnsClientsAway),
            StallCause.UnreachableCluster => new("an unreachable cluster", $"{cluster} was cut off from consensus"),
            StallCause.TransactionGasLimit => RefusalRow("collection nodes", "exceed ingest-max-gas-limit"),
            StallCause.TransactionSizeLimit => RefusalRow("collection nodes", "exceed ingest-max-tx-byte-size"),
            StallCause.ExpiredTransactions => RefusalRow("nodes", "refer to an expired block"),
            StallCause.AccessGasLimit => RefusalRow("access nodes", "have a computation limit outside 1 to 9,999"),
            StallCause.AccessSizeLimit => RefusalRow("access nodes", "exceed 1.5 MB"),
            StallCause.SlowExecution =>
                new("slow execution", "blocks were executed more slowly than they were finalized"),
            StallCause.Throttle => new("the collection throttle, which reacts to the sealing lag",
                "the sealing lag made collection nodes throttle their collections"),
            StallCause.CollectionSizeLimit => FullRow("collections", "builder-max-collection-size"),
            StallCause.CollectionByteLimit => FullRow("collections", "builder-max-collection-byte-size"),
            StallCause.CollectionGasLimit => FullRow("collections", "builder-max-collection-total-gas"),
            StallCause.GuaranteeLimit => FullRow("blocks", "max-guarantee-per-block"),
            StallCause.ReceiptLimit =>
                FullRow("blocks",
                    Invariant($"a block holds at most {Sealing.SealingSpec.FlowGo.MaxReceipts} receipts")),
            StallCause.ChunkRequestTick => new("chunk workers that wait for the request tick",
                "each chunk worker waited for the next request tick (chunk-request-interval)"),
            StallCause.SlowChunkData =>
                new("chunk workers that wait for chunk data", "each chunk worker waited for its chunk data"),
            StallCause.SlowVerification => new("slow verification", "all chunk workers were busy verifying"),
            StallCause.ExceededUplink => new("an exceeded uplink", "relayed messages exceeded the uplink"),
            StallCause.FullTransactionPool => FullRow("transaction pools", "tx-limit"),
            StallCause.FullGuaranteePool => FullRow("guarantee pools", "guarantee-limit"),
            StallCause.RefusedSubmissions => new("refused submissions", "no collection node accepted them"),
            StallCause.LostTransactionPools => new("lost transaction pools", "collection nodes lost their pools"),
            StallCause.LostGuarantees => new("lost guarantees", "no consensus node held their guarantees"),
            _ => throw new ArgumentOutOfRangeException(nameof(blocker)),
        };

        bool AnyNodeIs(NodeStallState state) => blocker.Nodes.Any(node => node.How == state);

        bool AllNodesAre(NodeStallState state) =>
            blocker.Nodes.Count > 0 && blocker.Nodes.All(node => node.How == state);

        static CauseRow Residual(string name, string reason) => new(name, reason, CauseTrait.Residual);

        static CauseRow FullRow(string what, string limit) =>
            new($"full {what} ({limit})", $"{what} were full ({limit})");

        static CauseRow RefusalRow(string who, string why) =>
            new($"refused transactions that {why}", $"{who} refused transactions that {why}",
                CauseTrait.TurnsClientsAway);
    }
}

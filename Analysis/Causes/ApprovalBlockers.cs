using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds why, at one moment of a sealing stall, the leaders lack the approvals of an execution result that a
/// finalized block includes. Either verifiers have not approved a chunk, or the leaders have lost their
/// approvals.</summary>
/// <param name="executors">The nodes whose receipts for the result count.</param>
/// <param name="leaders">The consensus nodes that could have sealed it.</param>
/// <param name="required">The approvals that a chunk needs.</param>
internal sealed class ApprovalBlockers(RunSpec spec, NodeConditions nodes, UnsealedWork work, WorkerConditions workers,
    ExecutionResult result, int[] executors, int[] leaders, int required, SimTime at)
{
    /// <summary>Why too few verifiers have approved a chunk; null if enough have. The causes are tried in order: a
    /// verifier rejected it, too many are unavailable, no executor serves its data, or they are still at
    /// work.</summary>
    /// <param name="including">The height of the block that includes the result, and so assigns the chunk.</param>
    public Blocker? Unverified(int chunk, NodeId[] verifiers, Height including)
    {
        int[] owing = [.. verifiers.Select(node => node.Index).Where(node => !HasApproved(node, chunk))];
        int spare = verifiers.Length - required;
        if (owing.Length <= spare) return null;

        int[] refusing = Array.FindAll(owing, node => HasRefused(node, chunk));
        var absent = NodeConditions.Involved(owing.Except(refusing), Hindrance);
        if (refusing.Length > 0)
        {
            return Found(StallCause.RefusedChunk, chunk,
            [
                .. work.Named(executors, result.BlockId, NodeStallState.Result, result),
                .. work.Named(refusing, result.BlockId, NodeStallState.RefusedChunk), .. nodes.Named(absent),
            ]);
        }

        // A verifier that is catching up would still lack the data when it arrives.
        Blocker unavailable = Found(StallCause.UnavailableVerifiers, chunk, nodes.Named(absent));
        if (absent.Values.Count(how => how is not NodeStallState.CatchingUp) > spare) return unavailable;
        if (Unserved(chunk, owing) is { } unserved) return unserved;

        var awaited = NodeConditions.Involved(owing, node => Hindrance(node) ?? Activity(node, chunk));
        Blocker wait = absent.Count > spare ? unavailable : Found(StallCause.NotVerified, chunk, nodes.Named(awaited));
        return nodes.Formats.Explain(wait, at, owing, Role.Execution, Role.Consensus);

        NodeStallState? Hindrance(int node) => workers.Absence(node, at) ?? workers.Lag(node, result.Height, including);
    }

    /// <summary>The blocker if every leader lacks approvals that were sent, and has to request them again; otherwise
    /// null.</summary>
    public Blocker? Lost()
    {
        if (!leaders.All(LacksApprovals)) return null;
        var lacking = NodeConditions.Involved(
            workers.Roster.NodesOf(Role.Consensus, result.State).Select(node => node.Index),
            node => LacksApprovals(node) ? NodeStallState.LacksApprovals : null);
        return Found(StallCause.LostApprovals, chunk: 0, nodes.Named(lacking));
    }

    private bool LacksApprovals(int leader) => result.Chunks.Any(chunk =>
        Approvals(chunk.Index).Where(entry => Holds(leader, entry))
            .DistinctBy(entry => entry.Node).Count() < required);

    /// <summary>Whether a verifier's approval is available: the verifier can send it again, or a leader holds
    /// it.</summary>
    private bool HasApproved(int node, int chunk) =>
        (StatusOf(node, chunk) is ChunkStatus.Approved && workers.Absence(node, at) is null)
        || Approvals(chunk).Any(entry => entry.Node == node && leaders.Any(leader => Holds(leader, entry)));

    /// <summary>Whether a leader received an approval and has not restarted since. Verifiers publish it once, and
    /// consensus nodes keep it only in memory.</summary>
    private bool Holds(int leader, Work approval) =>
        nodes.StartOf(leader) <= approval.At && !nodes.AreCut(leader, approval.Node, approval.At);

    private IEnumerable<Work> Approvals(int chunk) => work.DoneOn(result.BlockId).Where(entry =>
        entry.Notice is Notice.Approved { Approval: var given }
            && (given.ResultId, given.Chunk) == (result.Id, chunk));

    private bool HasRefused(int node, int chunk) => work.KeptOn(result.BlockId).Any(entry => entry.Node == node
        && entry.Notice is Notice.ChunkFault fault && (fault.ResultId, fault.Chunk.Index) == (result.Id, chunk));

    /// <summary>The blocker if no executor serves the verifiers that need a chunk's data; otherwise null.</summary>
    private Blocker? Unserved(int chunk, int[] owing)
    {
        NodeId[] clients = [.. owing
            .Where(node => StatusOf(node, chunk) is ChunkStatus.None or ChunkStatus.AwaitsWorker
                or ChunkStatus.AwaitsData)
            .Select(node => new NodeId(node))];
        int[] servers = Array.FindAll(executors, node => workers.ResultOf(node, result.BlockId)?.Id == result.Id);
        var absent =
            NodeConditions.Involved(servers, node => nodes.Absence(node, at, clients) ?? workers.Silence(node));
        if (clients is [] || absent.Count < servers.Length) return null;

        int working = workers.Roster.NodesOf(Role.Execution, result.State)
            .Count(node => (workers.Absence(node.Index, at) ?? workers.Lag(node.Index, result.Height)) is null);
        StallCause cause = working < spec.Pipeline!.Sealing.RequiredExecutors
            ? StallCause.TooFewExecutionNodes
            : StallCause.MissingChunkData;
        return Found(cause, chunk, nodes.Named(absent)) with { IsExecuted = true };
    }

    private NodeStallState? Activity(int node, int chunk) => StatusOf(node, chunk) switch
    {
        ChunkStatus.AwaitsWorker => NodeStallState.NoFreeWorker,
        ChunkStatus.AwaitsData => NodeStallState.AwaitsChunkData,
        ChunkStatus.Verifying => NodeStallState.VerifiesChunk,
        ChunkStatus.Withheld => NodeStallState.WithholdsApproval,
        _ => null,
    };

    private ChunkStatus StatusOf(int node, int chunk) =>
        workers.Verifiers[node]?.StatusOf(result.Id, chunk) ?? ChunkStatus.None;

    private Blocker Found(StallCause cause, int chunk, InvolvedNode[] involved) =>
        new(cause, result.Height.Value, involved) { Index = chunk };
}

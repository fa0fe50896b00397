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
    /// <param name="includingHeight">The height of the block that includes the result, and so assigns the
    /// chunk.</param>
    public Blocker? FindUnverified(int chunk, NodeId[] verifiers, Height includingHeight)
    {
        int[] notApproved = [.. verifiers.Select(node => node.Index).Where(node => !HasApproved(node, chunk))];
        int spareVerifiers = verifiers.Length - required;
        if (notApproved.Length <= spareVerifiers) return null;

        int[] refusing = Array.FindAll(notApproved, node => HasRefused(node, chunk));
        var absent = NodeConditions.Involved(notApproved.Except(refusing), Hindrance);
        if (refusing.Length > 0)
        {
            return CreateBlocker(StallCause.RefusedChunk, chunk,
            [
                .. work.AsInvolved(executors, result.BlockId, NodeStallState.Result, result),
                .. work.AsInvolved(refusing, result.BlockId, NodeStallState.RefusedChunk), .. nodes.Describe(absent),
            ]);
        }

        // A verifier that is catching up would still lack the data when it arrives.
        Blocker unavailable = CreateBlocker(StallCause.UnavailableVerifiers, chunk, nodes.Describe(absent));
        if (absent.Values.Count(state => state is not NodeStallState.CatchingUp) > spareVerifiers) return unavailable;
        if (FindUnservedChunk(chunk, notApproved) is { } unserved) return unserved;

        var awaited = NodeConditions.Involved(notApproved, node => Hindrance(node) ?? ActivityOf(node, chunk));
        Blocker pending = absent.Count > spareVerifiers ? unavailable
            : CreateBlocker(StallCause.NotVerified, chunk, nodes.Describe(awaited));
        return nodes.Formats.Explain(pending, at, notApproved, Role.Execution, Role.Consensus);

        NodeStallState? Hindrance(int node) =>
            workers.WhyAbsent(node, at) ?? workers.WhyNotProcessing(node, result.Height, includingHeight);
    }

    /// <summary>The blocker if every leader lacks approvals that were sent, and has to request them again; otherwise
    /// null.</summary>
    public Blocker? FindLostApprovals()
    {
        if (!leaders.All(LacksApprovals)) return null;
        var lacking = NodeConditions.Involved(
            workers.Roster.NodesOf(Role.Consensus, result.State).Select(node => node.Index),
            node => LacksApprovals(node) ? NodeStallState.LacksApprovals : null);
        return CreateBlocker(StallCause.LostApprovals, chunk: 0, nodes.Describe(lacking));
    }

    private bool LacksApprovals(int leader) => result.Chunks.Any(chunk =>
        ApprovalsOf(chunk.Index).Where(entry => HoldsApproval(leader, entry))
            .DistinctBy(entry => entry.Node).Count() < required);

    /// <summary>Whether a verifier's approval is available: the verifier can send it again, or a leader holds
    /// it.</summary>
    private bool HasApproved(int node, int chunk) =>
        (StatusOf(node, chunk) is ChunkStatus.Approved && workers.WhyAbsent(node, at) is null)
        || ApprovalsOf(chunk).Any(entry => entry.Node == node && leaders.Any(leader => HoldsApproval(leader, entry)));

    /// <summary>Whether a leader received an approval and has not restarted since. Verifiers publish it once, and
    /// consensus nodes keep it only in memory.</summary>
    private bool HoldsApproval(int leader, Work approval) =>
        nodes.StartOf(leader) <= approval.At && !nodes.AreCut(leader, approval.Node, approval.At);

    private IEnumerable<Work> ApprovalsOf(int chunk) => work.DoneOn(result.BlockId).Where(entry =>
        entry.Notice is Notice.Approved { Approval: var approval }
            && (approval.ResultId, approval.Chunk) == (result.Id, chunk));

    private bool HasRefused(int node, int chunk) => work.KeptOn(result.BlockId).Any(entry => entry.Node == node
        && entry.Notice is Notice.ChunkFault fault && (fault.ResultId, fault.Chunk.Index) == (result.Id, chunk));

    /// <summary>The blocker if no executor serves the verifiers that need a chunk's data; otherwise null.</summary>
    private Blocker? FindUnservedChunk(int chunk, int[] notApproved)
    {
        NodeId[] requesters = [.. notApproved
            .Where(node => StatusOf(node, chunk) is ChunkStatus.None or ChunkStatus.AwaitsWorker
                or ChunkStatus.AwaitsData)
            .Select(node => new NodeId(node))];
        int[] servers = Array.FindAll(executors, node => workers.ResultOf(node, result.BlockId)?.Id == result.Id);
        var absent =
            NodeConditions.Involved(servers, node => nodes.Absence(node, at, requesters) ?? workers.WhySilent(node));
        if (requesters is [] || absent.Count < servers.Length) return null;

        int workingExecutors = workers.Roster.NodesOf(Role.Execution, result.State)
            .Count(node =>
                (workers.WhyAbsent(node.Index, at) ?? workers.WhyNotProcessing(node.Index, result.Height)) is null);
        StallCause cause = workingExecutors < spec.Pipeline!.Sealing.RequiredExecutors
            ? StallCause.TooFewExecutionNodes
            : StallCause.MissingChunkData;
        return CreateBlocker(cause, chunk, nodes.Describe(absent)) with { IsExecuted = true };
    }

    private NodeStallState? ActivityOf(int node, int chunk) => StatusOf(node, chunk) switch
    {
        ChunkStatus.AwaitsWorker => NodeStallState.NoFreeWorker,
        ChunkStatus.AwaitsData => NodeStallState.AwaitsChunkData,
        ChunkStatus.Verifying => NodeStallState.VerifiesChunk,
        ChunkStatus.Withheld => NodeStallState.WithholdsApproval,
        _ => null,
    };

    private ChunkStatus StatusOf(int node, int chunk) =>
        workers.Verifiers[node]?.StatusOf(result.Id, chunk) ?? ChunkStatus.None;

    private Blocker CreateBlocker(StallCause cause, int chunk, InvolvedNode[] involved) =>
        new(cause, result.Height.Value, involved) { Index = chunk };
}

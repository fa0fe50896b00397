using FlowSim.Analysis.Measures;
using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds why too few execution nodes have the same result for an unsealed block.</summary>
internal sealed class ExecutionBlockers(
    RunSpec spec, NodeConditions nodes, UnsealedWork work, WorkerConditions workers, FinalityBlockers chain)
{
    /// <summary>The first cause that keeps more nodes from the result than a seal can spare. Differing results,
    /// unavailable nodes and missing collections are tried before mere delays, as a node that is only slow would meet
    /// them too.</summary>
    /// <param name="agreeing">The executors of the result that has the most.</param>
    public Blocker At(SimTime at, Block block, int[] agreeing)
    {
        int[] all = [.. workers.Roster.NodesOf(Role.Execution, block.State).Select(node => node.Index)];
        int spare = all.Length - spec.Pipeline!.Sealing.RequiredExecutors;
        var lacking = NodeConditions.Involved(all.Except(agreeing), node => Hindrance(node, block, at));
        Blocker tooFew = new(StallCause.TooFewExecutionNodes, block.Height.Value,
            [.. work.Named(agreeing, block.Id, NodeStallState.Result), .. nodes.Named(lacking)]);
        if (lacking.Count > spare && Unmatched(block, all, tooFew) is { } unmatched) return unmatched;

        // Nodes that are catching up or loading their state do not count yet: they may lack a collection too.
        int[] unable = [.. lacking.Keys
            .Where(node => lacking[node] is not (NodeStallState.CatchingUp or NodeStallState.LoadingState))];
        if (unable.Length > spare) return tooFew;
        int[] awaited = [.. all.Except(agreeing).Except(unable)];
        var leaving = NodeConditions.Involved(awaited, node => IsRefused(node) ? NodeStallState.Leaving : null);
        if (unable.Length + leaving.Count > spare)
            return new Blocker(StallCause.MissingCollection, block.Height.Value, nodes.Named(leaving));
        Blocker[] unserved = [.. awaited.Select(node => MissingCollection(node, at, isOfAll: true)).OfType<Blocker>()];
        if (unable.Length + unserved.Length > spare) return unserved.MaxBy(blocker => blocker.Height)!;
        // A node that loads its state is delayed whatever messages arrive, so look no further.
        if (unable.Length + lacking.Values.Count(how => how is NodeStallState.LoadingState) > spare) return tooFew;

        Blocker[] delayed = [.. awaited.Select(node => MissingCollection(node, at, isOfAll: false)).OfType<Blocker>()];
        Blocker wait;
        if (lacking.Count > spare) wait = tooFew;
        else if (unable.Length + delayed.Length > spare) wait = delayed.MaxBy(blocker => blocker.Height)!;
        else
            wait = new Blocker(StallCause.NotExecuted, block.Height.Value,
                nodes.Named(NodeConditions.Involved(awaited, node => Hindrance(node, block, at) ?? Activity(node))));
        // This replaces the cause if the nodes cannot read their peers' message format.
        return nodes.Formats.Explain(wait, at, awaited, Role.Collection, Role.Consensus);
    }

    /// <summary>Whether a node needs collections that nobody will serve it, as it is leaving the network.</summary>
    private bool IsRefused(int node) => Unfetched(node).Any() && !Roster.IsServed(new NodeId(node), chain.Final.State);

    private NodeStallState? Hindrance(int node, Block block, SimTime at) => workers.Absence(node, at)
        ?? (workers.ResultOf(node, block.Id) is null ? workers.Lag(node, block.Height) : NodeStallState.OtherResult);

    private NodeStallState? Activity(int node)
    {
        if (workers.Executors[node]?.NextBlock is null) return NodeStallState.CatchingUp;
        return Unfetched(node).Any() ? NodeStallState.AwaitsCollection : null;
    }

    /// <summary>The blocker if every result has one executor; null if only two differ and others are missing, as one
    /// of those may match.</summary>
    private Blocker? Unmatched(Block block, int[] all, Blocker tooFew)
    {
        int[] done = Array.FindAll(all, node => workers.ResultOf(node, block.Id) is not null);
        int results = done.DistinctBy(node => workers.ResultOf(node, block.Id)!.Id).Count();
        if (done.Length < 2 || results < done.Length) return null;
        InvolvedNode[] ownNodes = [.. work.Named(done, block.Id, NodeStallState.OwnResult)];
        InvolvedNode[] others = [.. tooFew.Nodes.ExceptBy(ownNodes.Select(node => node.Name), node => node.Name)];
        return ownNodes.Length > 2 || others is []
            ? new Blocker(StallCause.NoMatchingResults, tooFew.Height, [.. ownNodes, .. others])
            : null;
    }

    /// <summary>The blocker if a node's next block needs a collection of absent guarantors. That block may long be
    /// sealed.</summary>
    /// <param name="isOfAll">Whether all must be absent. Otherwise the node's requests only go unanswered for a while.
    /// </param>
    private Blocker? MissingCollection(int node, SimTime at, bool isOfAll) => (
        from guarantee in Unfetched(node)
        let absent = NodeConditions.Involved(guarantee.Guarantors.Select(guarantor => guarantor.Index),
            guarantor => GuarantorAbsence(guarantor, node, at))
        where absent.Count >= (isOfAll ? guarantee.Guarantors.Count : 1)
        let cause = isOfAll ? StallCause.MissingCollection : StallCause.UnavailableGuarantors
        let height = workers.Executors[node]!.NextBlock!.Height
        select new Blocker(cause, height.Value, nodes.Named(absent))).FirstOrDefault();

    private NodeStallState? GuarantorAbsence(int guarantor, int executor, SimTime at) =>
        Roster.StatusOf(new NodeId(guarantor), chain.Final.State) switch
        {
            null => NodeStallState.Departed,
            ProtocolState.ParticipationStatus.Ejected => NodeStallState.Ejected,
            _ => nodes.Absence(guarantor, at, [new NodeId(executor)]),
        };

    private IEnumerable<Guarantee> Unfetched(int node) =>
        workers.Executors[node] is { NextBlock.Payload: Payload.Main payload } running
            ? payload.Guarantees.Where(guarantee => !running.HasCollection(guarantee.CollectionId))
            : [];
}

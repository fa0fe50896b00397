using FlowSim.Analysis.Measures;
using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds why too few execution nodes have the same result for an unsealed block.</summary>
internal sealed class ExecutionBlockers(
    RunSpec spec, NodeConditions nodes, UnsealedWork work, WorkerConditions workers, FinalityBlockers mainChain)
{
    /// <summary>The first cause that keeps more nodes from the result than a seal can spare. Differing results,
    /// unavailable nodes and missing collections are tried before mere delays, as a node that is only slow would meet
    /// them too.</summary>
    /// <param name="agreeing">The executors of the result that has the most.</param>
    public Blocker BlockerAt(SimTime at, Block block, int[] agreeing)
    {
        int[] executors = [.. workers.Roster.NodesOf(Role.Execution, block.State).Select(node => node.Index)];
        int spareExecutors = executors.Length - spec.Pipeline!.Sealing.RequiredExecutors;
        var lacking = NodeConditions.Involved(executors.Except(agreeing), node => WhyLacksResult(node, block, at));
        Blocker tooFew = new(StallCause.TooFewExecutionNodes, block.Height.Value,
            [.. work.AsInvolved(agreeing, block.Id, NodeStallState.Result), .. nodes.Describe(lacking)]);
        if (lacking.Count > spareExecutors && FindUnmatchedResults(block, executors, tooFew) is { } unmatched)
            return unmatched;

        // Nodes that are catching up or loading their state do not count yet: they may lack a collection too.
        int[] unable = [.. lacking.Keys
            .Where(node => lacking[node] is not (NodeStallState.CatchingUp or NodeStallState.LoadingState))];
        if (unable.Length > spareExecutors) return tooFew;
        int[] awaited = [.. executors.Except(agreeing).Except(unable)];
        var leaving =
            NodeConditions.Involved(awaited, node => IsRefusedCollections(node) ? NodeStallState.Leaving : null);
        if (unable.Length + leaving.Count > spareExecutors)
            return new Blocker(StallCause.MissingCollection, block.Height.Value, nodes.Describe(leaving));
        Blocker[] unserved =
            [.. awaited.Select(node => FindMissingCollection(node, at, needsAllAbsent: true)).OfType<Blocker>()];
        if (unable.Length + unserved.Length > spareExecutors) return unserved.MaxBy(blocker => blocker.Height)!;
        // A node that loads its state is delayed whatever messages arrive, so look no further.
        if (unable.Length + lacking.Values.Count(state => state is NodeStallState.LoadingState) > spareExecutors)
            return tooFew;

        Blocker[] delayed =
            [.. awaited.Select(node => FindMissingCollection(node, at, needsAllAbsent: false)).OfType<Blocker>()];
        Blocker pending;
        if (lacking.Count > spareExecutors) pending = tooFew;
        else if (unable.Length + delayed.Length > spareExecutors) pending = delayed.MaxBy(blocker => blocker.Height)!;
        else
            pending = new Blocker(StallCause.NotExecuted, block.Height.Value,
                nodes.Describe(NodeConditions.Involved(awaited, node => WhyLacksResult(node, block, at)
                    ?? ActivityOf(node))));
        // This replaces the cause if the nodes cannot read their peers' message format.
        return nodes.Formats.Explain(pending, at, awaited, Role.Collection, Role.Consensus);
    }

    /// <summary>Whether a node needs collections that nobody will serve it, as it is leaving the network.</summary>
    private bool IsRefusedCollections(int node) =>
        UnfetchedGuarantees(node).Any() && !Roster.IsServed(new NodeId(node), mainChain.FinalBlock.State);

    private NodeStallState? WhyLacksResult(int node, Block block, SimTime at) => workers.WhyAbsent(node, at)
        ?? (workers.ResultOf(node, block.Id) is null ? workers.WhyNotProcessing(node, block.Height)
            : NodeStallState.OtherResult);

    private NodeStallState? ActivityOf(int node)
    {
        if (workers.Executors[node]?.NextBlock is null) return NodeStallState.CatchingUp;
        return UnfetchedGuarantees(node).Any() ? NodeStallState.AwaitsCollection : null;
    }

    /// <summary>The blocker if every result has one executor; null if only two differ and others are missing, as one
    /// of those may match.</summary>
    private Blocker? FindUnmatchedResults(Block block, int[] executors, Blocker tooFew)
    {
        int[] finished = Array.FindAll(executors, node => workers.ResultOf(node, block.Id) is not null);
        int distinctResults = finished.DistinctBy(node => workers.ResultOf(node, block.Id)!.Id).Count();
        if (finished.Length < 2 || distinctResults < finished.Length) return null;
        InvolvedNode[] withOwnResult = [.. work.AsInvolved(finished, block.Id, NodeStallState.OwnResult)];
        InvolvedNode[] others = [.. tooFew.Nodes.ExceptBy(withOwnResult.Select(node => node.Name), node => node.Name)];
        return withOwnResult.Length > 2 || others is []
            ? new Blocker(StallCause.NoMatchingResults, tooFew.Height, [.. withOwnResult, .. others])
            : null;
    }

    /// <summary>The blocker if a node's next block needs a collection of absent guarantors. That block may long be
    /// sealed.</summary>
    /// <param name="needsAllAbsent">Whether all must be absent. Otherwise the node's requests only go unanswered for a
    /// while.
    /// </param>
    private Blocker? FindMissingCollection(int node, SimTime at, bool needsAllAbsent) => (
        from guarantee in UnfetchedGuarantees(node)
        let absent = NodeConditions.Involved(guarantee.Guarantors.Select(guarantor => guarantor.Index),
            guarantor => GuarantorAbsence(guarantor, node, at))
        where absent.Count >= (needsAllAbsent ? guarantee.Guarantors.Count : 1)
        let cause = needsAllAbsent ? StallCause.MissingCollection : StallCause.UnavailableGuarantors
        let height = workers.Executors[node]!.NextBlock!.Height
        select new Blocker(cause, height.Value, nodes.Describe(absent))).FirstOrDefault();

    private NodeStallState? GuarantorAbsence(int guarantor, int executor, SimTime at) =>
        Roster.StatusOf(new NodeId(guarantor), mainChain.FinalBlock.State) switch
        {
            null => NodeStallState.Departed,
            ProtocolState.ParticipationStatus.Ejected => NodeStallState.Ejected,
            _ => nodes.Absence(guarantor, at, [new NodeId(executor)]),
        };

    private IEnumerable<Guarantee> UnfetchedGuarantees(int node) =>
        workers.Executors[node] is { NextBlock.Payload: Payload.Main payload } executor
            ? payload.Guarantees.Where(guarantee => !executor.HasCollection(guarantee.CollectionId))
            : [];
}

using FlowSim.Analysis.Measures;
using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds why too few execution nodes have the same result for an unsealed block.</summary>
internal sealed class ExecutionObstacles(
    RunSpec spec, NodeConditions nodes, UnsealedWork work, WorkerConditions workers, FinalityObstacles chain)
{
    /// <param name="agreeing">The executors of the result that has the most.</param>
    public Obstacle At(SimTime at, Block block, int[] agreeing)
    {
        int[] all = [.. workers.Roster.Of(Role.Execution, block.State).Select(node => node.Index)];
        int spare = all.Length - spec.Pipeline!.Sealing.RequiredExecutors;
        var lacking = NodeConditions.Involved(all.Except(agreeing), node => Hindrance(node, block, at));
        Obstacle tooFew = new(StallCause.TooFewExecutionNodes, block.Height.Value,
            [.. work.Named(agreeing, block.Id, Involvement.Result), .. nodes.Named(lacking)]);
        if (lacking.Count > spare && Unmatched(block, all, tooFew) is { } unmatched) return unmatched;

        // A node that is on its way would still lack the collection when it arrives.
        int[] unable = [.. lacking.Keys
            .Where(node => lacking[node] is not (Involvement.CatchingUp or Involvement.LoadingState))];
        if (unable.Length > spare) return tooFew;
        int[] awaited = [.. all.Except(agreeing).Except(unable)];
        Obstacle[] unserved = [.. awaited.Select(node => MissingCollection(node, at)).OfType<Obstacle>()];
        if (unable.Length + unserved.Length > spare) return unserved.MaxBy(one => one.Height)!;
        if (lacking.Count > spare) return tooFew;

        return new Obstacle(StallCause.NotExecuted, block.Height.Value,
            nodes.Named(NodeConditions.Involved(awaited, node => Hindrance(node, block, at) ?? Activity(node))))
        {
            Faults = ActiveFaults.Around(spec, at, awaited, Role.Collection, Role.Consensus),
        };
    }

    private Involvement? Hindrance(int node, Block block, SimTime at) => workers.Absence(node, at)
        ?? (workers.ResultOf(node, block.Id) is null ? workers.Lag(node, block.Height) : Involvement.OtherResult);

    private Involvement? Activity(int node)
    {
        if (workers.Executors[node]?.NextBlock is null) return Involvement.CatchingUp;
        return Unfetched(node).Any() ? Involvement.AwaitsCollection : null;
    }

    /// <summary>The obstacle if every result has one executor; null if only two differ and others are missing, as one
    /// of those may match.</summary>
    private Obstacle? Unmatched(Block block, int[] all, Obstacle tooFew)
    {
        int[] done = Array.FindAll(all, node => workers.ResultOf(node, block.Id) is not null);
        int results = done.DistinctBy(node => workers.ResultOf(node, block.Id)!.Id).Count();
        if (done.Length < 2 || results < done.Length) return null;
        InvolvedNode[] own = [.. work.Named(done, block.Id, Involvement.OwnResult)];
        InvolvedNode[] others = [.. tooFew.Nodes.ExceptBy(own.Select(node => node.Name), node => node.Name)];
        return own.Length > 2 || others is []
            ? new Obstacle(StallCause.NoMatchingResults, tooFew.Height, [.. own, .. others])
            : null;
    }

    /// <summary>The obstacle if no guarantor serves a node what its next block needs. That block may long be sealed.
    /// </summary>
    private Obstacle? MissingCollection(int node, SimTime at) => (
        from guarantee in Unfetched(node)
        let absent = NodeConditions.Involved(guarantee.Guarantors.Select(one => one.Index),
            guarantor => GuarantorAbsence(guarantor, node, at))
        where absent.Count == guarantee.Guarantors.Count
        let height = workers.Executors[node]!.NextBlock!.Height
        select new Obstacle(StallCause.MissingCollection, height.Value, nodes.Named(absent))).FirstOrDefault();

    private Involvement? GuarantorAbsence(int guarantor, int executor, SimTime at) =>
        Roster.IsListed(new NodeId(guarantor), chain.Final.State)
            ? nodes.Absence(guarantor, at, [new NodeId(executor)])
            : Involvement.Departed;

    private IEnumerable<Guarantee> Unfetched(int node) =>
        workers.Executors[node] is { NextBlock.Payload: Payload.Main payload } running
            ? payload.Guarantees.Where(guarantee => !running.HasCollection(guarantee.CollectionId))
            : [];
}

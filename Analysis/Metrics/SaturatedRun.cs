using System.Threading;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts the <see cref="CriticalChunks"/> of an upgrade, in a run whose release changes the result of every
/// chunk. A chunk is critical if so many verifiers report a fault that it can never get its approvals.</summary>
/// <remarks>Only the transition is examined: the blocks that are finalized but unsealed at some time while an execution
/// or verification node switches images. It is a range of indices into the chain.</remarks>
/// <param name="stopRun">Cancels the simulation, once the counts are known.</param>
internal sealed class SaturatedRun(RunSpec spec, Action stopRun) : IProbe
{
    /// <summary>ASSUMPTION: the chunks of this many seconds are added to the transition, for a backlog that the run did
    /// not have.</summary>
    private const double AssumedBacklogSeconds = 30;

    private readonly Dictionary<BlockId, (ResultId Id, Verdicts[] Chunks)> results = [];

    /// <summary>The finalized blocks; the first has height 1.</summary>
    private readonly List<BlockId> chain = [];

    /// <summary>The nodes that have not yet run the release, each with the blocks that were unsealed at its last stop.
    /// </summary>
    private readonly Dictionary<int, (int From, int Until)> notYetUpgraded = spec.Nodes.Index()
        .Where(node => node.Item.Role is Role.Execution or Role.Verification)
        .ToDictionary(node => node.Index, _ => (0, 0));

    /// <summary>The range of the transition in the chain; empty until a node has upgraded.</summary>
    private (int From, int Until) transition = (int.MaxValue, 0);

    private int sealedHeight;
    private SimTime finalizedAt;
    private bool hasFork;
    private (int Critical, int Transition)? counts;

    /// <summary>Simulates a run until every chunk of the transition has its verdicts.</summary>
    /// <returns>Null if some chunk never gets one, or if execution nodes disagree.</returns>
    public static (int Critical, int Transition)? Count(RunSpec spec, CancellationToken cancel)
    {
        using var done = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        SaturatedRun run = new(spec, done.Cancel);
        try
        {
            Simulation.Run(spec, [run], cancel: done.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return run.counts;
        }

        // A node that keeps the old image extends the transition to the last block that the study observes.
        int? until = run.notYetUpgraded.Count == 0 ? run.transition.Until : (int?)spec.Stop.Awaited?.Last.Value;
        if (run.counts is not null || until is not { } last) return run.counts;
        return run.CountChunks(last, hasRunEnded: true);
    }

    public void On(in TraceEvent entry)
    {
        if (counts is not null) return;
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Executed { Result: var result }:
                if (results.TryGetValue(result.BlockId, out var firstResult)) hasFork |= firstResult.Id != result.Id;
                else results.Add(result.BlockId, (result.Id, [.. result.Chunks.Select(_ => new Verdicts([], []))]));
                break;
            case Notice.Approved { Approval: var approval }:
                results[approval.BlockId].Chunks[approval.Chunk].Approvers.Add(node);
                break;
            case Notice.ChunkFault fault:
                results[fault.BlockId].Chunks[fault.Chunk.Index].Refusers.Add(node);
                break;
            case Notice.Ending when notYetUpgraded.ContainsKey(node):
                notYetUpgraded[node] = (sealedHeight, chain.Count);
                break;
            case Notice.Runs { Image: > 0 } when notYetUpgraded.Remove(node, out (int From, int Until) unsealedAtStop):
                transition =
                    (Math.Min(transition.From, unsealedAtStop.From), Math.Max(transition.Until, unsealedAtStop.Until));
                break;
            case Notice.Finalized { Block: { Payload: Payload.Main payload } block }
                when block.Height.Value > (ulong)chain.Count:
                chain.Add(block.Id);
                finalizedAt = entry.At;
                sealedHeight = (int)payload.LastSeal.Height.Value;
                if (notYetUpgraded.Count == 0) counts = CountChunks(transition.Until, hasRunEnded: false);
                if (counts is not null || hasFork) stopRun();
                break;
        }
    }

    /// <summary>Counts the critical chunks and all chunks of the transition; null while any of them is undecided, or
    /// after an execution fork.</summary>
    private (int Critical, int Transition)? CountChunks(int until, bool hasRunEnded)
    {
        if (hasFork || until > chain.Count || until < transition.From) return null;
        int requiredApprovals = spec.SwitchesOf(Role.Consensus).First().Sealing.RequiredApprovals;
        int verifiersPerChunk = spec.Pipeline!.Verification.PerChunk;
        (int critical, int chunks) = (0, 0);
        for (int i = until - 1; i >= transition.From; i--)
        {
            if (!results.TryGetValue(chain[i], out var result)) return null;
            chunks += result.Chunks.Length;
            foreach (Verdicts chunk in result.Chunks.Where(chunk => chunk.Approvers.Count < requiredApprovals))
            {
                // Once the run has ended, a verifier without a verdict is taken to be offline for good.
                bool isUndecided = hasRunEnded ? chunk.Refusers.Count == 0
                    : verifiersPerChunk - chunk.Refusers.Count >= requiredApprovals;
                if (isUndecided) return null;
                critical++;
            }
        }

        if (chunks == 0) return (0, 0);
        double chunksPerBlock = (double)chunks / (until - transition.From);
        double chunksPerSecond = chunksPerBlock * chain.Count / finalizedAt.TotalSeconds;
        return (critical, chunks + (int)(AssumedBacklogSeconds * chunksPerSecond));
    }

    private sealed record Verdicts(HashSet<int> Approvers, HashSet<int> Refusers);
}

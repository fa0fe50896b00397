using System.Threading;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Follows the verdicts on each chunk, in a run whose release changes them all.</summary>
internal sealed class SaturatedRun(RunSpec spec, Action stop) : IProbe
{
    /// <summary>The backlog that the transition allows for, although the run had none. ASSUMPTION.</summary>
    private const double AllowanceSeconds = 30;

    private readonly Dictionary<BlockId, (ResultId Id, Verdicts[] Chunks)> results = [];

    /// <summary>The finalized blocks; the first has height 1.</summary>
    private readonly List<BlockId> chain = [];

    /// <summary>For each node that has not yet run the release, the transition if its last stop was for that.</summary>
    private readonly Dictionary<int, (int From, int Until)> old = spec.Nodes.Index()
        .Where(node => node.Item.Role is Role.Execution or Role.Verification)
        .ToDictionary(node => node.Index, _ => (0, 0));

    private (int From, int Until) transition = (int.MaxValue, 0);
    private int sealedBlocks;
    private SimTime finalizedAt;
    private bool hasFork;
    private (int Critical, int Transition)? counted;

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
            return run.counted;
        }

        // A node that keeps the old image extends the transition to the last block that the study observes.
        int? until = run.old.Count == 0 ? run.transition.Until : (int?)spec.Stop.Awaited?.Last.Value;
        return run.counted ?? (until is { } last ? run.Tally(last, isOver: true) : null);
    }

    public void On(in TraceEvent entry)
    {
        if (counted is not null) return;
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Executed { Result: var result }:
                if (results.TryGetValue(result.BlockId, out var first)) hasFork |= first.Id != result.Id;
                else results.Add(result.BlockId, (result.Id, [.. result.Chunks.Select(_ => new Verdicts([], []))]));
                break;
            case Notice.Approved { Approval: var approval }:
                results[approval.BlockId].Chunks[approval.Chunk].Approvers.Add(node);
                break;
            case Notice.ChunkFault fault:
                results[fault.BlockId].Chunks[fault.Chunk.Index].Refusers.Add(node);
                break;
            case Notice.Ending when old.ContainsKey(node):
                old[node] = (sealedBlocks, chain.Count);
                break;
            case Notice.Runs { Image: > 0 } when old.Remove(node, out (int From, int Until) pair):
                transition = (Math.Min(transition.From, pair.From), Math.Max(transition.Until, pair.Until));
                break;
            case Notice.Finalized { Block: { Payload: Payload.Main payload } block }
                when block.Height.Value > (ulong)chain.Count:
                chain.Add(block.Id);
                finalizedAt = entry.At;
                sealedBlocks = (int)payload.LastSeal.Height.Value;
                if (old.Count == 0) counted = Tally(transition.Until, isOver: false);
                if (counted is not null || hasFork) stop();
                break;
        }
    }

    private (int Critical, int Transition)? Tally(int until, bool isOver)
    {
        if (hasFork || until > chain.Count || until < transition.From) return null;
        int needed = spec.SwitchesOf(Role.Consensus).First().Sealing.RequiredApprovals;
        int assigned = spec.Pipeline!.Verification.PerChunk;
        (int critical, int all) = (0, 0);
        for (int i = until - 1; i >= transition.From; i--)
        {
            if (!results.TryGetValue(chain[i], out var result)) return null;
            all += result.Chunks.Length;
            foreach (Verdicts chunk in result.Chunks.Where(chunk => chunk.Approvers.Count < needed))
            {
                // At the end, a verifier without a verdict is taken to be offline for good.
                if (isOver ? chunk.Refusers.Count == 0 : assigned - chunk.Refusers.Count >= needed) return null;
                critical++;
            }
        }

        if (all == 0) return (0, 0);
        double perSecond = (double)all / (until - transition.From) * chain.Count / finalizedAt.TotalSeconds;
        return (critical, all + (int)(AllowanceSeconds * perSecond));
    }

    private sealed record Verdicts(HashSet<int> Approvers, HashSet<int> Refusers);
}

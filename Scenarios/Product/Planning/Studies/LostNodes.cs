using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Predicts how many execution nodes are lost, that is, diverge or get stuck, under one strategy and seed. The
/// outcome follows from the order of each node's upgrade events, and each such ordering is simulated once, on first
/// use. Not thread-safe.</summary>
internal sealed class LostNodes
{
    /// <summary>By node index: whether the node is already counted for the current seed.</summary>
    private readonly bool[] isLost;
    private readonly Predicate<ExpectedStart> causesLoss;

    /// <summary>Prepares predictions for one study arm.</summary>
    /// <param name="run">Any run of the arm.</param>
    /// <param name="arm">The upgrade mechanism, which determines the outcome of each order of events.</param>
    public LostNodes(PlannedRun run, OrderingArm arm)
    {
        (Starts, isLost) = (new ExpectedStarts(run), new bool[run.Spec.Nodes.Count]);
        causesLoss = Starts.MemoizeByOrdering(ordering =>
            OrderingOutcomes.SimulateOutcome(arm, ordering) is OrderingOutcome.Diverges or OrderingOutcome.Stuck);
    }

    public ExpectedStarts Starts { get; }

    public int CountUnderSeed(ulong seed)
    {
        Array.Clear(isLost);
        int count = 0;
        foreach (ExpectedStart start in Starts.Predict(seed))
        {
            if (isLost[start.Node] || !causesLoss(start)) continue;
            isLost[start.Node] = true;
            count++;
        }

        return count;
    }
}

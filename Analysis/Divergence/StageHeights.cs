namespace FlowSim.Analysis.Divergence;

/// <summary>Decides what counts as progress of each stage, and passes it on.</summary>
/// <param name="finality">Gets the heights that any node has finalized.</param>
/// <param name="execution">Gets the heights that enough nodes have executed for a seal.</param>
/// <param name="sealing">Gets the heights whose seal any node has finalized.</param>
internal sealed class StageHeights(int requiredExecutors, StageGaps finality, StageGaps execution, StageGaps sealing)
{
    private readonly SealableHeight sealable = new(requiredExecutors);
    private Height finalized;

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Finalized { Block: var block } when block.Height > finalized:
                finalized = block.Height;
                finality.Reach(block.Height, at);
                if (block.Payload is Payload.Main payload) sealing.Reach(payload.LastSeal.Height, at);
                break;
            case Notice.Executed executed when sealable.Advance(node, executed.Result.Height):
                execution.Reach(sealable.Value, at);
                break;
            // The root block is final by definition, and does not count as progress.
            case Notice.Sporked spork:
                finalized = spork.Root.Height;
                sealable.OnSpork(spork.FirstExecuted);
                break;
        }
    }
}

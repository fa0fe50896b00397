namespace FlowSim.Analysis.Timeline;

/// <summary>Keeps the few trace events from which a run's story is told.</summary>
internal sealed class LandmarkLog : IProbe
{
    private readonly List<TraceEvent> events = [];
    private readonly List<(SimTime At, Block Block)> chain = [];

    /// <summary>What operators did, and why nodes stopped, in order.</summary>
    public IReadOnlyList<TraceEvent> Events => events;

    /// <summary>The first finalization of each height.</summary>
    public IReadOnlyList<(SimTime At, Block Block)> Chain => chain;

    public SimTime EndedAt { get; private set; }

    public void On(in TraceEvent entry)
    {
        EndedAt = entry.At;
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block } when chain.Count == 0 || block.Height > chain[^1].Block.Height:
                chain.Add((entry.At, block));
                break;
            case Notice.Runs or Notice.Restored or Notice.Bootstrapped or Notice.StoppedAtBoundary
                or Notice.OutsideVersionRange or Notice.UnsupportedVersion or Notice.ChunkCrashed or Notice.Diverged
                or Notice.ChunkFault or Notice.ExecutionFork or Notice.RefusedToStart or Notice.IncidentNoticed
                or Notice.Diagnosed or Notice.Mended or Notice.CalledOff or Notice.Sporked or Notice.Skipped
                or Notice.WaveReviewed { GoesOn: false } or Notice.Ending { Cause: StopCause.Plan }:
                events.Add(entry);
                break;
        }
    }

    public void End(SimTime at) => EndedAt = at;
}

using FlowSim.Specs;

namespace FlowSim.Analysis.Measures;

/// <summary>When a time-compressed run finalized the blocks around its upgrade height, which it simulates without
/// compression.</summary>
/// <param name="Activation">When it finalized the upgrade height itself.</param>
internal sealed record RealTimeBlocks(SimTime From, SimTime Activation, SimTime Until)
{
    /// <summary>Reads the times from a run's timeline; null if it has no such blocks, or no stored timeline. A block
    /// that was never finalized gets the run's end.</summary>
    public static RealTimeBlocks? Of(Measurement run, RunSpec spec)
    {
        if (spec.Upgrade?.RealTime is not { Boundary.Value: var height } realTime) return null;
        if (RecordedTimeline.Of(run.PackedTimeline) is not { } timeline) return null;
        ulong firstHeight = height - Math.Min(height, realTime.Before);
        return new(From: FinalizedAt(firstHeight), Activation: FinalizedAt(height),
            Until: FinalizedAt(height + realTime.After));

        SimTime FinalizedAt(ulong block) => timeline.Finalized.Steps.Where(step => step.Value >= (long)block)
            .Select(step => StepSeries.FromMilliseconds(step.At)).FirstOrDefault(timeline.EndedAt);
    }
}

using FlowSim.Specs;

namespace FlowSim.Analysis.Measures;

/// <summary>When a compressed run finalized the blocks around an upgrade height, which it simulates in real time.
/// </summary>
/// <param name="Activation">When it reached the height itself.</param>
internal sealed record RealTimeBlocks(SimTime From, SimTime Activation, SimTime Until)
{
    /// <summary>Null if the plan has no such blocks, or the record has no course.</summary>
    public static RealTimeBlocks? Of(Measurement run, RunSpec spec)
    {
        if (spec.Upgrade?.RealTime is not { Boundary.Value: var height } around) return null;
        if (RecordedTimeline.Of(run.Course) is not { } timeline) return null;
        return new(Reached(height - Math.Min(height, around.Before)), Reached(height), Reached(height + around.After));

        SimTime Reached(ulong block) => timeline.Finalized.Steps.Where(step => step.Value >= (long)block)
            .Select(step => StepSeries.Time(step.At)).FirstOrDefault(timeline.EndedAt);
    }
}

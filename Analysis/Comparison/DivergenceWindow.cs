namespace FlowSim.Analysis.Comparison;

/// <summary>The period of a run in which divergence is counted. It does not depend on the run's duration.</summary>
/// <param name="From">When it opens.</param>
/// <param name="Until">When it closes.</param>
public sealed record DivergenceWindow(SimTime From, SimTime Until)
{
    /// <summary>How long the last counted case is followed: time to catch up on a few minutes of blocks.</summary>
    public static readonly SimDuration FollowUp = SimDuration.FromSeconds(60);

    /// <summary>The latest time at which a counted case begins.</summary>
    public SimTime LastEntry => Until - FollowUp;
}

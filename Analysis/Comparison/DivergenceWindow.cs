namespace FlowSim.Analysis.Comparison;

/// <summary>The period of a run in which divergence is counted. It does not depend on the run's duration.</summary>
/// <param name="From">When it opens.</param>
/// <param name="Until">When it closes.</param>
public sealed record DivergenceWindow(SimTime From, SimTime Until)
{
    /// <summary>How long a case is followed at least: time to catch up on a few minutes of blocks.</summary>
    public static readonly SimDuration FollowUp = SimDuration.FromSeconds(60);

    /// <summary>The latest time at which a counted restart, restore or copy begins.</summary>
    public SimTime LastEntry => Until - FollowUp.Times(Factor);

    /// <summary>The time compression of a window on the real clock; the follow-up is simulated time.</summary>
    internal int Factor { get; init; } = 1;
}

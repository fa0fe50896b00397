using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Fits a rolling upgrade into its window. Execution nodes go in turns: each restarts and then runs for
/// a while (the soak) to reveal a bug. The verification nodes go before or after them.</summary>
/// <remarks>A longer soak finds rarer bugs. It is as long as the user's <see cref="RunbookRequest.BugShare"/> needs, or
/// else as long as the window allows. It is never shorter than that of <see cref="RollingPlan.Tested"/>, so the
/// schedule can exceed a short window.</remarks>
internal sealed class RollingTimes
{
    /// <summary>Verification nodes get at least the execution nodes' time divided by this.</summary>
    private const int VerifierDivisor = 10;

    private static readonly SimDuration Minute = SimDuration.FromSeconds(60);

    private readonly int executorCount;
    private readonly SimDuration restartTime, minVerifierTime;

    /// <param name="executorCount">How many execution nodes restart; at least one.</param>
    /// <param name="minVerifierTime">The time that the verification nodes' batches need; zero without any.</param>
    public RollingTimes(RunbookRequest request, int executorCount, SimDuration minVerifierTime)
    {
        (this.executorCount, this.minVerifierTime) = (executorCount, CeilingToMinutes(minVerifierTime));
        restartTime = CeilingToMinutes(new RestartTimes(request).TimeUntilCaughtUp(RestartTimes.DefaultDowntime));
        // Each block has a system chunk, and one chunk per collection.
        ChunksPerSecond = (1 / request.ProfileLengths.ViewTime.TotalSeconds) + CollectionsPerSecond(request);
        RequestedPlan =
            request.BugShare is { } bugMillionths ? RollingPlan.ToDetect(bugMillionths / 1e6, ChunksPerSecond) : null;
        Plan = RequestedPlan is not null && LengthOf(RequestedPlan) <= request.Window ? RequestedPlan
            : LongestSoakIn(request.Window);
    }

    public double ChunksPerSecond { get; }

    /// <summary>The plan that would find a bug in the user's share of chunks; null if the user gave none.</summary>
    public RollingPlan? RequestedPlan { get; }

    /// <summary>The requested plan if it fits the window; otherwise the one with the longest soak that does.</summary>
    public RollingPlan Plan { get; }

    public ExecutionTurns Turns => new(restartTime, Plan);

    /// <summary>Rounds up to whole minutes.</summary>
    public static SimDuration CeilingToMinutes(SimDuration time) =>
        Minute.Times((long)Math.Ceiling(time.TotalSeconds / 60));

    /// <summary>The time for all execution and verification nodes.</summary>
    public SimDuration LengthOf(RollingPlan plan)
    {
        SimDuration turns = (restartTime + plan.Soak).Times(executorCount);
        if (minVerifierTime == SimDuration.Zero) return turns;
        return turns + SimDuration.Max(minVerifierTime, CeilingToMinutes(turns.Times(1, VerifierDivisor)));
    }

    /// <summary>The collections that the load yields, but at most one per block. That holds for mainnet's single
    /// cluster, whatever the profile has, and too low a rate only lengthens the soak.</summary>
    private static double CollectionsPerSecond(RunbookRequest request) =>
        Math.Min(ScheduleEstimator.CollectionsPerSecond(request.PipelineSpec),
            1 / request.ProfileLengths.ViewTime.TotalSeconds);

    private RollingPlan LongestSoakIn(SimDuration window)
    {
        for (SimDuration soak = CeilingToMinutes(window.Times(1, executorCount));
            soak > RollingPlan.Tested.Soak;
            soak -= Minute)
        {
            RollingPlan plan = new(soak);
            if (LengthOf(plan) <= window) return plan;
        }

        return RollingPlan.Tested;
    }
}

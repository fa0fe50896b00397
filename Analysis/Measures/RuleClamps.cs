namespace FlowSim.Analysis.Measures;

/// <summary>How often the limits replaced the times that a user's rules returned.</summary>
internal sealed record RuleClamps(ClampCount Controller, ClampCount Timeouts)
{
    /// <summary>The counts as records store them.</summary>
    public long[] Numbers =>
        [Controller.Calls, Controller.Raised, Controller.Lowered, Timeouts.Calls, Timeouts.Raised, Timeouts.Lowered];

    public static RuleClamps? Of(IReadOnlyList<long>? numbers) => numbers is { Count: 6 }
        ? new(new(numbers[0], numbers[1], numbers[2]), new(numbers[3], numbers[4], numbers[5]))
        : null;
}

/// <summary>A rule's calls, and those whose result was raised to the minimum or lowered to the maximum.</summary>
internal readonly record struct ClampCount(long Calls, long Raised, long Lowered)
{
    /// <summary>Counts a call.</summary>
    /// <param name="excess">The sign of the rule's result minus the time that was used.</param>
    public ClampCount With(int excess) => new(Calls + 1, Raised + (excess < 0 ? 1 : 0), Lowered + (excess > 0 ? 1 : 0));
}

namespace FlowSim.Analysis.Measures;

/// <summary>How often the durations that a user's cruise control and timeout rules returned were clamped to their
/// limits.</summary>
internal sealed record RuleClamps(ClampCount Controller, ClampCount Timeouts)
{
    /// <summary>The counts as records store them.</summary>
    public long[] StoredNumbers =>
        [Controller.Calls, Controller.Raised, Controller.Lowered, Timeouts.Calls, Timeouts.Raised, Timeouts.Lowered];

    /// <summary>Reads <see cref="StoredNumbers"/>; null if a record has none.</summary>
    public static RuleClamps? Of(IReadOnlyList<long>? numbers)
    {
        if (numbers is not { Count: 6 }) return null;
        return new RuleClamps(
            Controller: new ClampCount(numbers[0], numbers[1], numbers[2]),
            Timeouts: new ClampCount(numbers[3], numbers[4], numbers[5]));
    }
}

/// <summary>A rule's calls, and those whose result was raised to the minimum or lowered to the maximum.</summary>
internal readonly record struct ClampCount(long Calls, long Raised, long Lowered)
{
    /// <summary>These counts with one more call.</summary>
    /// <param name="excess">Negative if the rule's result was raised, positive if it was lowered, and otherwise
    /// 0.</param>
    public ClampCount WithCall(int excess) =>
        new(Calls + 1, Raised + (excess < 0 ? 1 : 0), Lowered + (excess > 0 ? 1 : 0));
}

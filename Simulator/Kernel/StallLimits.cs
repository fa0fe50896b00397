namespace FlowSim.Kernel;

/// <summary>The two lengths by which a run and its evaluation both judge a stall.</summary>
internal static class StallLimits
{
    /// <summary>A longer gap between two heights of a stage is a stall.</summary>
    public const long ToleranceMilliseconds = 10_000;

    public static readonly SimDuration Tolerance = SimDuration.FromMilliseconds(ToleranceMilliseconds);

    /// <summary>The age from which nothing excuses an open stall: three times flow-go's maximum timeout.</summary>
    public static readonly SimDuration HaltAge = SimDuration.FromSeconds(180);
}

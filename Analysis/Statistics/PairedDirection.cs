namespace FlowSim.Analysis.Statistics;

/// <summary>Whether a parameter set is significantly better (ahead) or worse (behind) than another on the same seeds.
/// Unlike a verdict, this does not need the difference to exceed the equivalence margin.</summary>
internal enum PairedDirection
{
    Ahead,
    Behind,
}

internal static class PairedDirections
{
    /// <summary>The direction in which a verdict ranks a set; null if it ranks neither set.</summary>
    public static PairedDirection? AsDirection(this VerdictKind verdict)
    {
        if (verdict is VerdictKind.Better) return PairedDirection.Ahead;
        return verdict is VerdictKind.Worse ? PairedDirection.Behind : null;
    }

    public static VerdictKind AsVerdict(this PairedDirection direction) =>
        direction is PairedDirection.Ahead ? VerdictKind.Better : VerdictKind.Worse;

    public static PairedDirection Opposite(this PairedDirection direction) =>
        direction is PairedDirection.Ahead ? PairedDirection.Behind : PairedDirection.Ahead;
}

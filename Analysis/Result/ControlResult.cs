namespace FlowSim.Analysis.Result;

/// <summary>What a control can lack. result.json has the names, and reports print them as words.</summary>
internal enum Mishap : byte
{
    Faults,
    Outages,
    ByzantineNodes,
    DeviatingNodes,
    LoadSteps,
    LateOperators,
    Mistakes,
    Restarts,
    Restores,
    Bugs,
    EarlyNodes,
    OutdatedNodes,
    JoiningNodes,
}

/// <summary>A lone set's seeds without its faults and mishaps. Its public properties are the fields of <c>control</c>
/// in result.json.</summary>
/// <param name="Without">What its runs lack.</param>
internal sealed record ControlResult(IReadOnlyList<Mishap> Without)
{
    public SampleHealth Health => SampleHealth.Of(Sample);

    /// <summary>Its runs, problems and divergence. They have the set's name, and its runs the keys of the set's.
    /// </summary>
    internal ScenarioResult Result { get; init; } = null!;

    internal ScopedRuns Sample => Result.Samples[0];
}

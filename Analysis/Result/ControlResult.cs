namespace FlowSim.Analysis.Result;

/// <summary>The kinds of fault and mishap that a control leaves out. result.json has the names, and reports print them
/// as words.</summary>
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

/// <summary>The control of a scenario with only one parameter set: the same seeds, run without the set's faults and
/// mishaps. Its public properties are the fields of <c>control</c> in result.json.</summary>
/// <param name="Without">What the control's runs leave out.</param>
internal sealed record ControlResult(IReadOnlyList<Mishap> Without)
{
    public SampleHealth Health => SampleHealth.Of(Sample);

    /// <summary>The control's runs, evaluated like a scenario's. They have the same set name and run keys as the runs
    /// that they are compared with.</summary>
    internal ScenarioResult Result { get; init; } = null!;

    /// <summary>The control's only sample: it has one set, and no conditions.</summary>
    internal ScopedRuns Sample => Result.Samples[0];
}

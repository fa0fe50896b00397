namespace FlowSim.Analysis.Result;

/// <summary>The kind of a result, as result.json names it. It follows from the result, and decides nothing.</summary>
public enum StudyKind
{
    /// <summary>One parameter set.</summary>
    Single,

    /// <summary>Several parameter sets, listed or from a sweep.</summary>
    Comparison,

    Map,

    Grid,

    /// <summary>An <c>upgrade-study</c>.</summary>
    Divergence,

    Tune,

    Sensitivity,

    Robustness,
}

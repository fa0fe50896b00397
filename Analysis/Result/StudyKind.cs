namespace FlowSim.Analysis.Result;

/// <summary>The kind of question that a result answers.</summary>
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

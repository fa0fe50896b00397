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

internal static class StudyKinds
{
    public static StudyKind Classify(ScenarioResult result) => result switch
    {
        { IsSearch: true } => StudyKind.Tune,
        { Sensitivity: not null } => StudyKind.Sensitivity,
        { Robustness: not null } => StudyKind.Robustness,
        { HasCells: true } => result.PlannedSubject is AnswerSubject.Map ? StudyKind.Map : StudyKind.Grid,
        { IsStudy: true } => StudyKind.Divergence,
        _ => result.Sets.Count > 1 ? StudyKind.Comparison : StudyKind.Single,
    };
}

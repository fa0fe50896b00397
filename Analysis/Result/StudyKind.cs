namespace FlowSim.Analysis.Result;

/// <summary>The kind of a result, as result.json names it. It is only a label: no evaluation or report depends on
/// it.</summary>
public enum StudyKind
{
    /// <summary>One parameter set.</summary>
    Single,

    /// <summary>Several parameter sets, listed or from a sweep.</summary>
    Comparison,

    /// <summary>How often a metric is within limits, at each combination of two factors.</summary>
    Map,

    /// <summary>Pass/fail criteria for each upgrade strategy.</summary>
    Grid,

    /// <summary>An <c>upgrade-study</c>.</summary>
    Divergence,

    /// <summary>The result of the command <c>tune</c>. The next two also belong to the commands of their
    /// names.</summary>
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
        { IsMapOrGrid: true } => result.PlannedSubject is AnswerSubject.Map ? StudyKind.Map : StudyKind.Grid,
        { IsUpgradeStudy: true } => StudyKind.Divergence,
        _ => result.Sets.Count > 1 ? StudyKind.Comparison : StudyKind.Single,
    };
}

namespace FlowSim.Tests.Generated;

/// <summary>What holds for every answer. The class of the same name states and checks each rule.</summary>
internal enum LayoutRule
{
    ProblemCounts,
    FigureCaveats,
    MarkLegends,
    AnswerSentences,
    AnswerFigures,
    SameCells,
}

internal static class LayoutRules
{
    /// <summary>A line for each way in which an answer breaks a rule.</summary>
    public static IEnumerable<string> Violations(this LayoutRule rule, RenderedStudy study) => rule switch
    {
        LayoutRule.ProblemCounts => new ProblemCounts(study).Violations(),
        LayoutRule.FigureCaveats => new FigureCaveats(study).Violations(),
        LayoutRule.MarkLegends => MarkLegends.Violations(study),
        LayoutRule.AnswerSentences => new AnswerSentences(study).Violations(),
        LayoutRule.AnswerFigures => new AnswerFigures(study).Violations(),
        _ => SameCells.Violations(study),
    };
}

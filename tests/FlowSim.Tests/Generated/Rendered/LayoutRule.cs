namespace FlowSim.Tests.Generated;

/// <summary>What holds for every answer. The class of the same name states and checks each rule.</summary>
internal enum LayoutRule
{
    ProblemCounts,
    OutcomeCells,
    FigureCaveats,
    MarkLegends,
    AnswerSentences,
    AnswerFigures,
    UntabledFigures,
    AnswerLists,
    GraveProblems,
    BlockFigures,
    BlockLayout,
    SameCells,
}

internal static class LayoutRules
{
    /// <summary>A line for each way in which an answer breaks any rule.</summary>
    public static string[] Violations(RenderedStudy study) => [.. Enum.GetValues<LayoutRule>()
        .SelectMany(rule => rule.Violations(study), (rule, violation) => $"{rule}: {violation}")];

    /// <summary>A line for each way in which an answer breaks a rule.</summary>
    public static IEnumerable<string> Violations(this LayoutRule rule, RenderedStudy study) => rule switch
    {
        LayoutRule.ProblemCounts => new ProblemCounts(study).Violations(),
        LayoutRule.OutcomeCells => new OutcomeCells(study).Violations(),
        LayoutRule.FigureCaveats => new FigureCaveats(study).Violations(),
        LayoutRule.MarkLegends => MarkLegends.Violations(study),
        LayoutRule.AnswerSentences => new AnswerSentences(study).Violations(),
        LayoutRule.AnswerFigures => new AnswerFigures(study).Violations(),
        LayoutRule.UntabledFigures => new UntabledFigures(study).Violations(),
        LayoutRule.AnswerLists => new AnswerLists(study).Violations(),
        LayoutRule.GraveProblems => GraveProblems.Violations(study.Data.Result, study.Parts.Answer),
        LayoutRule.BlockFigures => new BlockFigures(study).Violations(),
        LayoutRule.BlockLayout => BlockLayout.Violations(study),
        _ => SameCells.Violations(study),
    };
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The statement of a search whose sets are known by name only.</summary>
public static class TuneAnswer
{
    /// <summary>The answer.</summary>
    /// <param name="study">The study.</param>
    public static Answer Of(TuneStudy study)
    {
        Statement statement = StatementOf(study);
        return new Answer([statement.Answer, .. statement.Details],
            statement.Drawbacks.Count == 0 ? null : string.Join(' ', statement.Drawbacks))
        {
            Set = study.ToTake.Set,
        };
    }

    /// <summary>The sets by the first primary metric.</summary>
    public static SummaryTable Table(TuneStudy study) => StatementOf(study).Tables[0];

    private static Statement StatementOf(TuneStudy study) =>
        ResultText.Of(TuneEvaluation.OfNames(study.Worlds[0].Judged));
}

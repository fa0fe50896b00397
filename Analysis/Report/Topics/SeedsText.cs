using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Says how common an outcome can be and still be missed with this number of seeds. The sentence is listed as
/// an assumption if the Answer depends on the absence of an outcome, and otherwise as a note.</summary>
internal static class SeedsText
{
    public static AnswerContent? Describe(ScenarioResult result)
    {
        // Maps, orderings and strata count the runs of each cell themselves.
        if (result is { Estimates.Count: 0, AsksVerdict: true, Sensitivity: null, Robustness: null }) return null;
        if (result.Unchanged.NoSetCanDiffer || result.Seeds == 0) return null;
        return new AnswerContent { Notes = [ContrastText.DescribeSeedEvidence(FindGain(result), result.Seeds)] };
    }

    /// <summary>The gain on which the verdict rests; null for none.</summary>
    private static Contrast? FindGain(ScenarioResult result) => result switch
    {
        { Tune: { } tune } => tune.Overall.VersusToday.FirstOrDefault(aim => aim.IsGain),
        { Decision: { } decision, Subject: AnswerSubject.Metrics, Curve: null } =>
            RankingLeaders.FindLargestGain(result, decision) ?? decision.Gains.FirstOrDefault(),
        _ => null,
    };
}

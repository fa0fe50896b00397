using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Page;

public sealed partial record PageScenario
{
    /// <summary>
    /// Builds the HTML report's data for a scenario with parameter sets. Replaced by
    /// <see cref="With(Result.ScenarioResult)"/>.
    /// </summary>
    public static PageScenario Of(string question, JudgedStudy judged, IReadOnlyList<Measurement> runs,
        Costs? costs, IReadOnlySet<string> named, PageCommand repeat)
    {
        var answer = Report.Answer.Of(judged);
        return new PageScenario(judged.Study.Scenario, question, answer.Sentences, answer.Against, judged.Study.Sets,
            repeat, PicturesOf(judged, runs, costs), Margins.Of(judged, named));
    }
}

// Replaced by the overload that takes a TuneResult.
public sealed partial record Trades
{
    /// <summary>
    /// The trade-offs between the sets that a parameter search found; null with only one primary metric.
    /// </summary>
    /// <param name="told">Describes a set, given its name.</param>
    public static Trades? Of(TuneStudy study, Func<string, string> told) =>
        Of(study.Worlds[0].Judged, TuneStudy.OfNames(study.Worlds[0].Judged).Tune!, told);
}

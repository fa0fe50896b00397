using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

// This whole file is superseded by the Statement that ResultText.Of builds from a ScenarioResult.

/// <summary>The sentences of a study's <see cref="Statement"/>, without its failures and tables.</summary>
/// <param name="Sentences">The conclusion, then its details; none if the scenario has no primary metric or
/// limit.</param>
/// <param name="Against">The drawbacks; null for none.</param>
public sealed record Answer(IReadOnlyList<string> Sentences, string? Against)
{
    /// <summary>The leading set; null for none.</summary>
    public string? Set { get; init; }

    public IEnumerable<string> Lines => Against is null ? Sentences : [.. Sentences, Against];

    public static Answer Of(JudgedStudy judged)
    {
        if (judged is { Decisive: 0, Shortlist: null }) return new Answer([], null);
        ScenarioResult result = SetEvaluation.Of(judged);
        Statement statement = ResultText.Of(result);
        string[] against = [.. statement.Drawbacks, .. SensitivityText.Turns(result.Scenario, judged.Challenged)];
        return new Answer([statement.Answer, .. statement.Details],
            against.Length == 0 ? null : string.Join(' ', against))
        {
            Set = result.Decision?.Leader,
        };
    }
}

/// <summary>Describes the ranking of three or more sets by a single metric.</summary>
public static class RankingText
{
    /// <summary>
    /// The sentence that states the ranking; null for fewer than three sets, or a metric without a preferred direction.
    /// </summary>
    /// <param name="metric">A primary metric.</param>
    public static string? Of(JudgedStudy judged, JudgedMetric metric) =>
        judged.Study.Sets.Count < 3 || metric.Criterion.IsHigherGood is null ? null
            : Answer.Of(judged with { Metrics = [metric], Decisive = 1, Conditions = [], Shortlist = null })
                .Sentences[0];
}

/// <summary>Describes whether a scenario's sets meet its limits.</summary>
public static class ShortlistText
{
    /// <summary>A sentence that states the decision between the sets that meet the limits.</summary>
    public static string Of(Shortlist shortlist) => shortlist.Kept is null
        ? "No set is shown to meet the limits."
        : Answer.Of(shortlist.Kept with { Shortlist = shortlist }).Sentences[0];

    /// <summary>Text that says whether a set meets the limits, and if not, which it breaks.</summary>
    public static string Reason(SetStanding set, bool isShort) => LimitText.Cell(set, isShort);
}

/// <summary>
/// The conclusion of a parameter search, for sets whose names are known but not their parameter values.
/// </summary>
public static class TuneAnswer
{
    public static Answer Of(TuneStudy study)
    {
        Statement statement = StatementOf(study);
        return new Answer([statement.Answer, .. statement.Details],
            statement.Drawbacks.Count == 0 ? null : string.Join(' ', statement.Drawbacks))
        {
            Set = study.ToTake.Set,
        };
    }

    /// <summary>The table that compares the sets by the first primary metric.</summary>
    public static SummaryTable Table(TuneStudy study) => StatementOf(study).Tables[0];

    private static Statement StatementOf(TuneStudy study) =>
        ResultText.Of(TuneStudy.OfNames(study.Worlds[0].Judged));
}

/// <summary>The summary sentence above a <c>MapStudy</c>'s table.</summary>
public static class MapAnswer
{
    /// <summary>The first sentence of the map's statement.</summary>
    public static string Of(MapStudy map) => MapText.Answer(MapResult.Of(map)).Text;
}

/// <summary>The table of a sensitivity analysis.</summary>
public static class SensitivityTable
{
    /// <summary>
    /// Builds a table of the analysis's first result under each model variant. The title has one sentence for every
    /// result.
    /// </summary>
    /// <param name="study">The study.</param>
    /// <param name="notes">Notes below the table.</param>
    public static SummaryTable Of(SensitivityStudy study, IReadOnlyList<string> notes)
    {
        SummaryTable table = SensitivityStatement.Table(SensitivityAnswer.Of(study.Answers[0]));
        return table with { Title = string.Join('\n', SensitivityText.Of(study).Append(table.Title)), Notes = notes };
    }
}

public static partial class SensitivityText
{
    /// <summary>One sentence for each result of the sensitivity analysis.</summary>
    public static IEnumerable<string> Of(SensitivityStudy study) => SensitivityResult.Of(study).Answers
        .Select(answer => SensitivityStatement.Answer(answer).Text
            + (answer.Reference is null && SensitivityStatement.Values(answer) is { } range ? $" {range}" : ""));
}

public static partial class DivergenceAnswer
{
    /// <summary>Builds the summary with errors and warnings.</summary>
    /// <param name="isShort">Whether to name only the first few arms that have a kind of failure.</param>
    public static Statement Of(DivergenceResult result, bool isShort)
    {
        Claims rates = Of(result) with { Conclusion = Conclusion(result) };
        Statement statement = Composer.Of(Framed(result), [rates], FindingCatalogue.Of(Framed(result), isShort));
        return statement with { Diagnostics = DiagnosticsOf(result, isShort) };
    }
}

/// <summary>The table that accompanies the conclusion of a comparison of parameter sets.</summary>
public static class AnswerTable
{
    /// <summary>
    /// The metrics in the table for two sets: primary metrics, others that the scenario names, then headline metrics.
    /// </summary>
    public static IReadOnlyList<JudgedMetric> Shown(JudgedStudy judged, IReadOnlySet<string> named) =>
        [.. SetEvaluation.InOrder(judged, named).Take(ResultTables.MostRows)];

    /// <summary>The first table of the study's statement.</summary>
    /// <param name="named">Metrics that the scenario names besides its primary metrics.</param>
    public static SummaryTable Of(JudgedStudy judged, IReadOnlySet<string> named) =>
        ResultBlocks.Details(SetEvaluation.Of(judged, named));
}

public static partial class RobustnessTable
{
    /// <summary>A table with a row per set: its base case and its worst case.</summary>
    public static SummaryTable OfSets(RobustnessStudy study)
    {
        RobustnessResult result = RobustnessText.ResultOf(study, null);
        return RobustnessStatement.Tables(result with
        {
            WorstCases = [.. study.Sets.Select(set => WorstCase.Of(set, study.Metric))],
        }).First();
    }
}

public static partial class RobustnessText
{
    /// <summary>A sentence that says whether a set is robust.</summary>
    /// <param name="ahead">The set to test; null for the best sets under the assumed model.</param>
    public static IReadOnlyList<string> Of(RobustnessStudy study, string? ahead) =>
        [RobustnessStatement.Answer(ResultOf(study, ahead), DecisionOf(study), study.Seeds).Text];

    /// <summary>A message that lists the conditions and model variants in which a set loses; null for none.</summary>
    public static string? Turned(RobustnessStudy study, string? ahead) =>
        ahead is not null && ResultOf(study, ahead) is { Unbeaten.Count: 0 } result
            ? $"{study.Scenario}: {ahead} {Losses(result, ahead)}"
            : null;
}

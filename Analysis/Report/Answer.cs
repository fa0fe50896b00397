using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The sentences of a study's <see cref="Statement"/>, without its failures and tables.</summary>
/// <param name="Sentences">The answer, then its details; none if the scenario has no primary metric or limit.</param>
/// <param name="Against">The drawbacks; null for none.</param>
public sealed record Answer(IReadOnlyList<string> Sentences, string? Against)
{
    /// <summary>The set that it is about; null for none.</summary>
    public string? Set { get; init; }

    /// <summary>The same as lines of text.</summary>
    public IEnumerable<string> Lines => Against is null ? Sentences : [.. Sentences, Against];

    /// <summary>The answer of a judged study.</summary>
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

/// <summary>The decision between three or more sets by one metric alone.</summary>
public static class RankingText
{
    /// <summary>The sentence; null for fewer than three sets, or a metric without a preferred direction.</summary>
    /// <param name="judged">The study.</param>
    /// <param name="metric">A primary metric.</param>
    public static string? Of(JudgedStudy judged, JudgedMetric metric) =>
        judged.Study.Sets.Count < 3 || metric.Criterion.IsHigherGood is null ? null
            : Answer.Of(judged with { Metrics = [metric], Decisive = 1, Conditions = [], Shortlist = null })
                .Sentences[0];
}

/// <summary>How the sets of a scenario relate to its limits.</summary>
public static class ShortlistText
{
    /// <summary>The decision between the sets that meet the limits.</summary>
    public static string Of(Shortlist shortlist) => shortlist.Kept is null
        ? "No set is shown to meet the limits."
        : Answer.Of(shortlist.Kept with { Shortlist = shortlist }).Sentences[0];

    /// <summary>Whether a set meets the limits, and if not, which it breaks.</summary>
    public static string Reason(SetStanding set, bool isShort) => LimitText.Cell([.. LimitResult.Of(set)], isShort);
}

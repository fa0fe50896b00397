using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The lines above an answer about limits that it could hide. A set can meet a limit although single runs
/// break it, and the answer about a single set may concern something else.</summary>
internal static class LimitWarnings
{
    private const string Label = "LIMIT";
    private const int MostLines = 3;

    public static IEnumerable<string> Lines(ScenarioResult result, bool isShort)
    {
        LimitResult[] all = Of(result);
        int told = isShort && all.Length > MostLines ? MostLines - 1 : all.Length;
        foreach (LimitResult limit in all.Take(told)) yield return $"{Label}  {Text(result, limit)}";
        if (told < all.Length) yield return Invariant($"{Label}  {all.Length - told} more; result.json lists all.");
    }

    /// <summary>The gravest in a few words; nothing without any.</summary>
    public static IEnumerable<TriageLabel> Labels(ScenarioResult result) => Of(result).Take(1).Select(limit =>
        new TriageLabel($"{Label} " + (limit.Runs > 0 ? $"broken in {Runs(limit)}"
            : limit.State is LimitState.Broken ? "broken" : "not confirmed"), Severity.Other));

    /// <summary>Each limit of a set once, under the condition where it is gravest.</summary>
    private static LimitResult[] Of(ScenarioResult result) => result.Limits.Count == 0 ? [] :
    [
        .. Concerned(result).SelectMany(set => LimitText.Of(result, set))
            .Where(limit => limit.Runs > 0 || result.Sets.Count == 1)
            .OrderByDescending(limit => (limit.State, (double)limit.Runs / Math.Max(1, limit.OfRuns)))
            .DistinctBy(limit => (limit.Set, limit.Limit)),
    ];

    /// <summary>The sets that the answer recommends or says to meet the limits; without any, those not ruled out.
    /// </summary>
    private static IEnumerable<string> Concerned(ScenarioResult result) => result switch
    {
        { Tune: { } tune } => tune.Chosen.Select(one => one.Set).DefaultIfEmpty(tune.Today),
        { Sets.Count: 1 } => result.Sets,
        { Committees: { } sizes } => sizes.Where(one => one.MeetsLimits is true).Select(one => one.Set),
        { Decision: { } decision } when DecisionText.Recommended(result, decision) is [_, ..] best =>
            best.Union(decision.Ranking.Where(set => set.IsEligible && result.HasDefaultMetric).Select(set => set.Set),
                StringComparer.Ordinal),
        _ => result.Sets.Where(set => LimitText.Of(result, set).All(limit => limit.State is not LimitState.Broken)),
    };

    private static string Text(ScenarioResult result, LimitResult limit)
    {
        if (limit.State is not LimitState.Met)
            return LimitText.Sentence(result, limit) + (limit.Runs > 0 ? $" It is broken in {Runs(limit)}." : "");
        string worst = limit.WorstCensoring is Bound.InPart ? "censored by a halt"
            : "worst: " + new Digits(limit.Metric, [limit.Worst]).Text(
                new IntervalEstimate(limit.Worst!.Value, Statistic.Median, 1) { Censoring = limit.WorstCensoring });
        return $"{limit.Set} breaks {limit.Limit} in {Runs(limit)}{Digits.Under(limit.Condition, result)} ({worst}), "
            + $"although its {(MetricCatalogue.Named(limit.Metric).CountsCases ? "mean" : "median")} meets it.";
    }

    private static string Runs(LimitResult limit) =>
        Invariant($"{limit.Runs} of {DivergenceText.Count(limit.OfRuns, "run")}");
}

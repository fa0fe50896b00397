using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Symptoms in a few words, for cards, charts and plots. Mere consequences are left out.</summary>
internal static class SymptomLabel
{
    /// <summary>Each kind under the first condition that has it: <c>halts 9/15, EFM 2/15 under outage</c>.</summary>
    public static string Of(IEnumerable<ScopedSymptom> symptoms) => string.Join(", ", Primary(symptoms)
        .DistinctBy(one => one.Symptom.Kind).Select(one =>
            Invariant($"{SymptomText.Noun(one.Symptom)} {one.Symptom.Each.Count}/{one.Symptom.OfRuns}")
            + (one.Scope.Condition is { } condition ? $" under {condition}" : "")));

    public static IEnumerable<ScopedSymptom> Primary(IEnumerable<ScopedSymptom> symptoms) =>
        symptoms.Where(one => !one.Symptom.IsImplied);

    /// <summary>A symptom's name where nothing else explains an abbreviation.</summary>
    public static string InFull(SymptomKind kind) =>
        kind is SymptomKind.EpochFallback ? "epoch fallback mode" : SymptomText.Noun(kind);

    /// <summary>The symptoms of the runs behind an estimate. A weighted sum has those of several conditions.</summary>
    public static IEnumerable<ScopedSymptom> Behind(ScenarioResult result, string metric, string set, string condition)
    {
        string[] conditions = condition is JudgedThere.Calm && Digits.IsWeighted(result, metric)
            ? [.. result.Downtime!.Chances.Select(one => one.Condition)]
            : [condition];
        return Primary(result.SymptomsOf(set))
            .Where(one => conditions.Contains(one.Scope.Condition ?? result.Conditions[0], StringComparer.Ordinal));
    }
}

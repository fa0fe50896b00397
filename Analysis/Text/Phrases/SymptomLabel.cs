using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Symptoms in a few words, for cards, charts and plots. Mere consequences are left out, but a crash
/// loop never is, as it takes a node out of service.</summary>
internal static class SymptomLabel
{
    /// <summary>Each kind under the first condition that has it: <c>halts 9/15 under outage</c>.</summary>
    public static string Format(IEnumerable<ScopedSymptom> symptoms) => string.Join(", ", Labels(symptoms));

    private static IEnumerable<string> Labels(IEnumerable<ScopedSymptom> symptoms) =>
        from scoped in symptoms.Where(GetsLabel).DistinctBy(scoped => scoped.Symptom.Kind)
        let under = scoped.Scope.Condition is { } condition ? $" under {condition}" : ""
        select Invariant($"{NounOf(scoped.Symptom)} {scoped.Symptom.Count}/{scoped.Symptom.SampleSize}{under}");

    public static IEnumerable<ScopedSymptom> WithoutConsequences(IEnumerable<ScopedSymptom> symptoms) =>
        symptoms.Where(scopedSymptom => !scopedSymptom.Symptom.IsImplied);

    /// <summary>A set's symptoms under one condition, which the label does not name.</summary>
    public static string FormatForCondition(ScenarioResult result, string set, string condition) =>
        Format(SelectUnder(result, set, condition));

    private static IEnumerable<ScopedSymptom> SelectUnder(ScenarioResult result, string set, string condition) =>
        result.SymptomsOf(set).Where(symptom => OccursUnder(result, symptom, condition))
            .Select(symptom => symptom with { Scope = symptom.Scope with { Condition = null } });

    /// <summary>A chart's remark on a set: <c>not tested</c> if the set overrides the condition, or else its
    /// symptoms.</summary>
    public static string Remark(ScenarioResult result, string set, string condition) =>
        result.OverridesCondition(set, condition) ? ContrastText.NotTested : FormatForCondition(result, set, condition);

    public static bool GetsLabel(ScopedSymptom scopedSymptom) =>
        !scopedSymptom.Symptom.IsImplied || scopedSymptom.Symptom.Kind is SymptomKind.CrashLoop;

    private static bool OccursUnder(ScenarioResult result, ScopedSymptom symptom, string condition) =>
        (symptom.Scope.Condition ?? result.Conditions[0]) == condition;

    public static string NounOf(SharedSymptom symptom) =>
        symptom.Kind is SymptomKind.EpochFallback ? "epoch fallback mode" : SymptomText.Noun(symptom);
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Words the symptoms of an upgrade's runs for the runbook.</summary>
internal static class SymptomSentences
{
    /// <summary>A symptom with its runs: <c>sealing stalled for up to 4 min in 3 of 10 runs</c>.</summary>
    public static string Clause(SharedSymptom symptom) => $"{SymptomText.Clause(symptom)} {Runs(symptom)}";

    /// <summary>One sentence on the symptoms under a condition; empty for none.</summary>
    /// <param name="condition">The sentence's opening, such as <c>If operators are slow</c>.</param>
    public static string Under(string condition, IEnumerable<SharedSymptom> symptoms, BriefOrder order)
    {
        string[] clauses = [.. symptoms.Select(one => HasRealLength(one, order) ? Clause(one) : Unmeasured(one))];
        return clauses.Length == 0 ? "" : $"{condition}, {Words.List(clauses)}.";

        string Unmeasured(SharedSymptom one) => $"{SymptomText.Noun(one.Kind)} occurred {Runs(one)} "
            + $"(with {Words.Time(order.Window)} compressed into {Words.Time(order.Rehearsed.Window)})";
    }

    /// <summary>No rule converts the length of a stall in a compressed window to real time.</summary>
    private static bool HasRealLength(SharedSymptom symptom, BriefOrder order) => order.IsShort
        || symptom.Kind is not (SymptomKind.FinalizationStall or SymptomKind.ExecutionStall
            or SymptomKind.SealingStall or SymptomKind.CollectionStall);

    private static string Runs(SharedSymptom symptom) =>
        Invariant($"in {symptom.Each.Count} of {Words.Count(symptom.OfRuns, "run")}");
}

using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Words the symptoms of an upgrade's runs for the runbook.</summary>
internal static class SymptomSentences
{
    /// <summary>A symptom with its runs: <c>sealing stalled for up to 4 min in 3 of 10 runs</c>.</summary>
    public static string Clause(SharedSymptom symptom)
    {
        string clause = $"{SymptomText.Clause(symptom)} {FormatRuns(symptom)}";
        if (symptom.Worst.Cause?.Cause is not { } cause || cause is StallCause.NotIdentified) return clause;
        bool isCauseInAllRuns = symptom.ByRun.All(runSymptom => runSymptom.Cause?.Cause == cause);
        return $"{clause} (cause{(isCauseInAllRuns ? "" : " in the worst run")}: {CauseText.Name(cause)})";
    }

    /// <summary>One sentence on the symptoms under a condition; empty for none.</summary>
    /// <param name="condition">The sentence's opening, such as <c>If operators are slow</c>.</param>
    public static string DescribeUnder(string condition, IEnumerable<SharedSymptom> symptoms)
    {
        string[] clauses = [.. symptoms.Select(Clause)];
        return clauses.Length == 0 ? "" : $"{condition}, {Words.List(clauses)}.";
    }

    private static string FormatRuns(SharedSymptom symptom) =>
        Invariant($"in {symptom.ByRun.Count} of {Words.Count(symptom.SampleSize, "run")}");
}

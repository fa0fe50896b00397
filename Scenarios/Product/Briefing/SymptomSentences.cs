using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Words the symptoms of an upgrade's runs for the runbook.</summary>
internal static class SymptomSentences
{
    /// <summary>A symptom with its runs: <c>sealing stalled for up to 4 min in 3 of 10 runs</c>.</summary>
    public static string Clause(SharedSymptom symptom) => $"{SymptomText.Clause(symptom)} {Runs(symptom)}"
        + (symptom.Worst.Cause is { Cause: not StallCause.NotIdentified and var cause }
            ? $" (cause: {CauseText.Name(cause)})"
            : "");

    /// <summary>One sentence on the symptoms under a condition; empty for none.</summary>
    /// <param name="condition">The sentence's opening, such as <c>If operators are slow</c>.</param>
    /// <remarks>A stall in a compressed restart window gets no length, since no rule converts it.</remarks>
    public static string Under(string condition, IEnumerable<SharedSymptom> symptoms, BriefOrder order)
    {
        SharedSymptom[] all = [.. symptoms.Select(one => order.Playbook is BySpork ? WithRealWait(one, order) : one)];
        bool isCompressed = order is { IsShort: false, Playbook: not BySpork };
        string[] clauses = [.. all.Select(one =>
            isCompressed && IsStall(one.Kind) ? $"{SymptomText.Noun(one.Kind)} occurred {Runs(one)}" : Clause(one))];
        return clauses.Length == 0 ? "" : $"{condition}, {Words.List(clauses)}" + (!isCompressed ? "."
            : $", with {Words.Time(order.Window)} compressed into {Words.Time(order.Rehearsed.Window)}.");
    }

    /// <summary>Adds the skipped part of a spork's wait to each stall that spans that wait.</summary>
    private static SharedSymptom WithRealWait(SharedSymptom shared, BriefOrder order) => shared with
    {
        Each = [.. shared.Each.Select(one =>
            IsStall(one.Kind) && one.Size is { } size && size.Value >= order.Rehearsed.Window.TotalSeconds
                ? one with { Size = size with { Value = size.Value + order.Skipped.TotalSeconds } }
                : one)],
    };

    private static bool IsStall(SymptomKind kind) => kind is SymptomKind.FinalizationStall
        or SymptomKind.ExecutionStall or SymptomKind.SealingStall or SymptomKind.CollectionStall;

    private static string Runs(SharedSymptom symptom) =>
        Invariant($"in {symptom.Each.Count} of {Words.Count(symptom.OfRuns, "run")}");
}

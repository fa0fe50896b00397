using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Reports the transactions that full pools dropped, however few they are.</summary>
internal static class DropFindings
{
    public const string Code = "dropped-transactions";

    /// <summary>The end of a sentence that begins like <c>35% of transactions</c>.</summary>
    public const string Predicate = "were dropped from full pools";

    public static Occurrence Describe(Finding found) =>
        new(found) { Detail = ProblemLabels.LargestShare([found]) };

    public static RichText Clause(Occurrence[] occurrences) =>
        $"{ProblemLabels.LargestShare(occurrences)} of transactions {Predicate}";

    public static RichText Say(FindingText text) => SymptomFindings.SayShare(text, Predicate);
}

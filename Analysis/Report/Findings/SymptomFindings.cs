using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the findings on symptoms.</summary>
internal static class SymptomFindings
{
    public static RichText SayUnsealed(FindingText text) =>
        SayShare(text, UnsealedText.Predicate(text.Occurrences.SelectMany(occurrence => occurrence.Runs)));

    public static RichText UnsealedClause(Occurrence[] occurrences) => ProblemLabels.LargestShare(occurrences)
        + $" of transactions {UnsealedText.Predicate(occurrences.SelectMany(occurrence => occurrence.Runs))}";

    public static RichText FailedScriptsClause(IEnumerable<Occurrence> occurrences) =>
        ProblemLabels.LargestShare([.. occurrences]) + " of scripts failed in the worst two minutes";

    /// <summary>Opens with the largest share, as in <c>Up to 74% of transactions were not sealed</c>.</summary>
    public static RichText SayShare(FindingText text, string predicate)
    {
        // A share that all occurrences have is in the opening, and need not be repeated as their detail.
        bool isDetailShared = text.Occurrences.All(occurrence => Equals(occurrence.Detail, text.Occurrences[0].Detail));
        FindingText places =
            text.ForOnly(text.Occurrences.Select(occurrence => isDetailShared ? occurrence with { Detail = null }
                : occurrence));
        string upTo = text.Occurrences.Sum(occurrence => occurrence.Evidence.Runs) > 1 ? "Up to " : "";
        double largest = text.Occurrences.Max(occurrence => occurrence.Evidence.Value!.Value);
        return places.SentenceWithRuns(upTo + Say($"{MetricFormatter.Percent(largest)} of transactions {predicate}"));
    }

    /// <summary>Says whether epoch fallback mode ended in the affected runs; null if some run did not store
    /// that.</summary>
    public static Sequel? EndOfFallback(Occurrence[] occurrences)
    {
        AffectedRun[] runs = [.. occurrences.SelectMany(occurrence => occurrence.Runs)];
        int ended = runs.Count(run => run.FallbackSeconds is { Censoring: Statistics.CensoringKind.None });
        if (runs.Any(run => run.FallbackSeconds is null)) return null;
        if (ended == 0) return Sequel.Ending("did not end");
        return Sequel.Ending(ended == runs.Length ? "later ended" : $"ended in {Count(ended, "run")}");
    }

    public static RichText SayCrashLoops(FindingText text) =>
        text.SentenceWithRuns(MetricFormatter
            .Capitalized(CrashText.Clause(text.Occurrences.SelectMany(occurrence => occurrence.Runs))));

    /// <summary>What a symptom's sentence adds to its count of runs; null for nothing.</summary>
    public static RichText? DescribeDetail(Finding found)
    {
        (string upTo, double value) = (found.Runs.Count > 1 ? "up to " : "", found.Evidence.Value ?? 0);
        string[] names = [.. found.Runs.SelectMany(run => run.Nodes).Distinct()];
        int mostNodesInRun = found.Runs.Max(run => run.Nodes.Count);
        string nodes = names.Length is 1 or 2 && mostNodesInRun == names.Length ? Joined(names, "and")
            : $"{(mostNodesInRun > 1 ? upTo : "")}{Count(mostNodesInRun, "node")}, such as {names.FirstOrDefault()}";
        return found.Symptom switch
        {
            SymptomKind.UnsealedTransactions or SymptomKind.FailedScripts => upTo + MetricFormatter.Percent(value),
            SymptomKind.CrashLoop => CrashText.DescribeWorstRun(found.Runs),
            SymptomKind.StuckNodes => nodes,
            SymptomKind.NodesBehind => $"{nodes}, by {upTo}{Count((int)value, "block")}",
            SymptomKind.UnverifiedSeals => Count((int)Math.Round(value), "block")
                + (found.Runs.Count > 1 ? " per run" : "") + WhyUnverified(found.ListCauses()),
            _ => null,
        };
    }

    private static string WhyUnverified(FindingCause[]? causes)
    {
        const string ByEmergency = ", by emergency sealing";
        const string NoneRequired = "as leaders required no approvals";
        if (causes is not [var first, .. var others]) return "";
        if (others is not []) return $"{ByEmergency} or {NoneRequired}";
        return first.Cause == NameOf(UnverifiedCause.EmergencySealing) ? ByEmergency : $", {NoneRequired}";
    }
}

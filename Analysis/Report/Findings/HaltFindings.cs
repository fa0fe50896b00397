using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the halts and outages that <see cref="HaltDetector"/> finds.</summary>
internal static class HaltFindings
{
    public const string FormatChangeClause = "after a change of the message format";

    public static Occurrence DescribeHalts(Finding found, ScenarioResult result)
    {
        HaltDetails halts = found.Halts!;
        string? unreadable = UnreadableText(halts.UnreadableMessages);
        return new(found)
        {
            Detail = found.Problem is { } problem ? FindingText.JoinDetails(unreadable, problem.Detail?.TrimEnd('.'))
                : FindingText.JoinDetails(DetailOfKind(result, found), Occurrence.DescribeLateRuns(found), unreadable),
        };
    }

    /// <summary>Gives an outage the longest of its stalls as its size.</summary>
    public static Occurrence DescribeOutage(Finding found) =>
        new(found) { Size = FormattedValue.Longest(found.Runs.Select(run => run.Size!.Value)) };

    /// <summary>One sentence on the halts of all sets and causes.</summary>
    public static RichText SayHalts(FindingText text)
    {
        string[] openings =
            [.. text.Occurrences.Select(occurrence => SentenceOpeningOf(occurrence.Halts!.Kind)).Distinct()];
        IEnumerable<Occurrence> byScope = text.Occurrences.GroupBy(occurrence => occurrence.Scope).Select(Merge);
        return text.ForOnly(byScope).SentenceWithRuns(openings is [var only] ? only : "Finalization or sealing halted");

        static Occurrence Merge(IEnumerable<Occurrence> same) => same.First() with
        {
            Evidence = same.First().Evidence with
            {
                Runs = same.Sum(occurrence => occurrence.Evidence.Runs),
                FirstSeconds = same.Min(occurrence => occurrence.Evidence.FirstSeconds),
                LastSeconds = same.Max(occurrence => occurrence.Evidence.LastSeconds),
            },
            Detail = FindingText.JoinDetails(same.Select(occurrence => occurrence.Detail)),
        };
    }

    /// <summary>The clause on permanent halts, such as <c>sealing halted</c>; null if some halt ended, or still
    /// may.</summary>
    public static RichText? HaltClause(Occurrence[] occurrences)
    {
        if (occurrences.Any(occurrence => LabelIfNotPermanent(occurrence) is not null)) return null;
        return ProblemLabels.JoinCauses(occurrences, StageOf) + " halted";

        static string StageOf(Occurrence halt) => halt.Evidence.Cause is "sealing" ? "sealing" : "finalization";
    }

    /// <summary>The label of a halt that ended, or still may; null for any other.</summary>
    public static string? LabelIfNotPermanent(Occurrence occurrence) => occurrence.Evidence.Cause switch
    {
        "finalization-may-resume" => "Finalization stalled until the end",
        "recovered" => "The chain halted until repaired",
        _ => null,
    };

    /// <summary>The row counts only halts, so its label must not deny other stalls that lasted until the end.</summary>
    public static string? LabelRow(Occurrence[] occurrences) =>
        occurrences.All(occurrence => occurrence.Evidence.Cause is "finalization-may-resume")
            ? "Finalization halted, but may resume"
            : null;

    public static IEnumerable<string> Remarks(FindingGroup halts)
    {
        if (halts.Occurrences.Any(occurrence => occurrence.Evidence.OfRuns > 1))
            yield return "A halt can hide later problems.";
        if (halts.Occurrences.Select(ProvisoOf).Distinct().ToArray() is [{ } shared])
            yield return $"Where sealing halted, {shared}.";

        static string? ProvisoOf(Occurrence halt) => halt.Halts!.Kind is HaltKind.Sealing ? halt.Problem?.Detail : null;
    }

    public static RichText StallClause(Occurrence[] occurrences)
    {
        bool isOpen = occurrences.All(occurrence => occurrence.OutlastsRuns);
        return $"{ProblemLabels.JoinCauses(occurrences, occurrence => NameOf(occurrence.Stage))} stalled "
            + Say($"{(isOpen ? "until the end, " : "")}for "
            + $"{FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!))}");
    }

    public static RichText SayOutages(FindingText text) => MetricFormatter.Capitalized(RichText.Join("; ",
        from stage in text.Occurrences.GroupBy(occurrence => (occurrence.Stage, occurrence.OutlastsRuns))
        let doSizesDiffer = stage.DistinctBy(occurrence => occurrence.Size!.Cell.Text).Count() > 1
        let longest = FormattedValue.Largest(stage.Select(occurrence => occurrence.Size!))
        select Say($"{NameOf(stage.Key.Stage)} stalled for {longest} ") + text.ForOnly(stage.Select(occurrence =>
            doSizesDiffer ? occurrence with { Detail = occurrence.Size!.WordsWithoutIdleUpTo }
                : occurrence)).ListPlaces()
            + (stage.Key.OutlastsRuns ? ", until the run ended" : ", and then resumed"))) + ".";

    /// <summary>What a sentence adds about halts of one kind; null for nothing.</summary>
    private static RichText? DetailOfKind(ScenarioResult result, Finding found)
    {
        (HaltDetails halts, string runs) = (found.Halts!, Count(found.Evidence.Runs!.Value, "run"));
        if (halts.Kind is HaltKind.ExecutionFork && !result.Outcomes.Any(sample => sample.HasStoredCauses))
            return $"an execution fork in {runs}";
        if (halts.Kind is HaltKind.SealPoolOverflow) return $"too many candidate seals in {runs}";
        return RecoveryText.Outages(halts.Recovery) ?? (halts.RepairedSeconds is [] ? null
            : Say($"for {FormattedValue.Longest(halts.RepairedSeconds).WordsWithoutIdleUpTo}"));
    }

    private static string? UnreadableText(long messages) => messages > 0
        ? Invariant($"{FormatChangeClause}: nodes dropped {messages:N0} messages that they cannot decode")
        : null;

    private static string SentenceOpeningOf(HaltKind kind) => kind switch
    {
        HaltKind.FinalizationMayResume => "Finalization stalled until the end",
        HaltKind.Sealing => "Sealing stopped",
        HaltKind.Recovered => "The network halted until operators repaired it",
        _ => "Finalization stopped",
    };
}

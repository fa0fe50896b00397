using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the finding <c>early-end</c>: runs that ended before a fault, an action or a node's
/// return.</summary>
internal static class UnfinishedFindings
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        Detect(result, new Lazy<string?>(() => NeededDuration.FormatKey(result)));

    private static IEnumerable<Occurrence> Detect(ScenarioResult result, Lazy<string?> duration) =>
        from problem in result.Problems
        where problem.Kind is ProblemKind.EpochsUsedUp or ProblemKind.FaultNotReached or ProblemKind.NodesDueBack
            or ProblemKind.ActionTooLate
        let occurrence = ProblemFindings.Detect(problem)
        let advice = problem.NeededSeconds is null ? "" : $"; write {duration.Value}, or an earlier time"
        select occurrence with
        {
            Evidence = occurrence.Evidence with { Cause = NameOf(problem.Kind), Count = problem.NodesDueBack },
            IsLowerBound = problem.MayHideDivergence,
            NeededDurationKey = problem.NeededSeconds is null ? null : duration.Value,
            Detail = problem.Kind switch
            {
                ProblemKind.EpochsUsedUp => "the epochs were used up before the duration; write longer epochs",
                ProblemKind.FaultNotReached => RichText.Say($"a fault never began: {occurrence.Detail}{advice}"),
                ProblemKind.ActionTooLate => RichText.Say($"{occurrence.Detail}{advice}"),
                _ => occurrence.Detail,
            },
        };

    public static RichText Say(FindingText text) => RichText.Join(" ", text.Occurrences.GroupBy(SentenceOpeningOf)
        .Select(alike => text.ForOnly(alike).SentenceWithRuns(alike.Key, AdviceOnNodesDueBack([.. alike]))));

    /// <summary>Whether the end of the runs censors how many nodes diverge.</summary>
    public static bool MayHideDivergence(ScenarioResult result) =>
        result.Problems.Any(problem => problem.MayHideDivergence);

    public static bool AwaitsNodes(Occurrence occurrence) => HasCause(occurrence, ProblemKind.NodesDueBack);

    public static string SentenceOpeningOf(Occurrence occurrence)
    {
        if (AwaitsNodes(occurrence)) return "Nodes were still offline, loading or catching up at the end";
        return HasCause(occurrence, ProblemKind.ActionTooLate) ? "An action came too late"
            : "The simulation ended too early";
    }

    /// <summary>The advice to run until the nodes are back; null for other causes.</summary>
    public static string? AdviceOnNodesDueBack(Occurrence[] occurrences)
    {
        if (!AwaitsNodes(occurrences[0])) return null;
        string reason = occurrences.Any(occurrence => occurrence.IsLowerBound) ? "they may yet diverge, so " : "";
        return $"{reason}write {occurrences[0].NeededDurationKey} to observe their return";
    }

    /// <summary>A sentence for each cause, on what to change in the scenario.</summary>
    public static IEnumerable<string> Remedies(FindingGroup finding)
    {
        return finding.Occurrences.GroupBy(SentenceOpeningOf).SelectMany(RemediesOf);

        static IEnumerable<string> RemediesOf(IGrouping<string, Occurrence> alike)
        {
            if (AdviceOnNodesDueBack([.. alike]) is { } advice)
                return [$"Some nodes were not back at the end; {advice}."];
            return alike.DistinctBy(occurrence => occurrence.Evidence.Cause)
                .Select(occurrence => $"{alike.Key}: {occurrence.Detail}.");
        }
    }

    private static bool HasCause(Occurrence occurrence, ProblemKind kind) => occurrence.Evidence.Cause == NameOf(kind);
}

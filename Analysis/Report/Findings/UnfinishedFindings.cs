using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the finding <c>early-end</c>: runs that ended before a fault, an action or a node's
/// return.</summary>
internal static class UnfinishedFindings
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        Detect(result, new Lazy<string?>(() => NeededDuration.FormatKey(result)));

    private static IEnumerable<Occurrence> Detect(ScenarioResult result, Lazy<string?> duration) =>
        from found in ProblemDetector.DetectByKind(result,
            ProblemKind.EpochsUsedUp, ProblemKind.FaultNotReached, ProblemKind.NodesDueBack, ProblemKind.ActionTooLate)
        let problem = found.Problem!
        let occurrence = new Occurrence(found)
        let advice = problem.NeededSeconds is null ? "" : $"; write {duration.Value}, or an earlier time"
        select occurrence with
        {
            Label = AwaitsNodes(occurrence) ? null : SentenceOpeningOf(occurrence),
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

    /// <summary>Says that the runs did not test a fault, after a comma; null if they did.</summary>
    public static string? Consequence(Occurrence[] occurrences) =>
        occurrences.Any(found => HasCause(found, ProblemKind.FaultNotReached)) ? ", so a fault never began" : null;

    private static bool AwaitsNodes(Occurrence occurrence) => HasCause(occurrence, ProblemKind.NodesDueBack);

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

using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.LimitationsTables;

namespace FlowSim.Analysis.Report;

/// <summary>States which of the four known limitations an upgrade mechanism has, and which repair (another mechanism)
/// removes them. An ordering is one way in which a node's restart, restore or join falls relative to the
/// upgrade.</summary>
internal static class LimitationsText
{
    public static AnswerContent Describe(ScenarioResult scenario, LimitationsResult result)
    {
        SummaryTable[] orderingTables =
        [
            Table(result, "Unsafe orderings, with the limitation that each counts against",
                Orderings(result, outcome => outcome == OrderingOutcome.Diverges)),
            Table(result, "Stuck orderings", Orderings(result, outcome => outcome == OrderingOutcome.Stuck)),
        ];
        return new AnswerContent
        {
            Verdict = [Answer(result)],
            Size = Invariant($"{scenario.Nodes} nodes, {Strings.Count(result.Mechanisms.Count, "mechanism")} x ")
                + Invariant($"{Ordering.All.Count} orderings x {Strings.Count(scenario.Seeds, "seed")}"),
            Evidence = [.. ListEvidence(result)],
            Details = [.. Counts(result)],
            Tables = [.. orderingTables.Where(table => table.Rows.Count > 0)],
            Drawbacks = [.. result.Mechanisms.Where(mechanism => mechanism.Assumes.Count > 0).Select(mechanism =>
                $"{mechanism.Name}: unlike in flow-go, {string.Join(", and ", mechanism.Assumes)}.")],
            Notes =
            [
                $"Goals: {string.Join("; ", Goals.Select(goal => $"({goal.Number}) {goal.Text}"))}.",
                .. result.Assumptions,
            ],
        };
    }

    private static RichText Answer(LimitationsResult result)
    {
        MechanismResult current = result.SubjectMechanism;
        int divergingOrderings = current.OrderingsWith(OrderingOutcome.Diverges).Length;
        if (current.Orderings.Count < Ordering.All.Count)
            return Invariant($"Only {current.Orderings.Count} of {Ordering.All.Count} orderings of {current.Name} ")
                + Invariant($"have a run so far, and a node diverges in {divergingOrderings} of them.");
        string[] unmet = [.. current.Limitations.Where(criterion => criterion.IsMet is false)
            .Select(criterion => Invariant($"{criterion.Number}"))];
        string[] named = [.. current.Limitations.Where(criterion => criterion.IsMet is false)
            .Select(criterion => Invariant($"{criterion.Number} ({Limitations[criterion.Number - 1].Present})"))];
        string status = "shows no limitation in the runs so far";
        if (unmet.Length > 0) status = $"still has limitation{(unmet.Length == 1 ? "" : "s")} {JoinWithAnd(named)}";
        else if (current.Limitations.All(criterion => criterion.IsMet is true)) status = "removes all four limitations";
        List<string> clauses =
            [Invariant(
                $"{current.Name} {status}: {divergingOrderings} of {current.Orderings.Count} orderings diverge")];
        if (result.Repair is { } smallest && LimitationsRemovedBy(smallest) is [_, ..] removed)
        {
            string which = removed.Length == unmet.Length ? "them" : $"limitation {JoinWithAnd(removed)}";
            clauses.Add($"the smallest repair, {NameWithFlowGoMark(smallest)}, removes {which}");
        }

        string[] complete = [.. CompleteRepairs(result)
            .Where(mechanism => !ReferenceEquals(mechanism, result.Repair)).Select(NameWithFlowGoMark)];
        if (complete is not []) clauses.Add($"{JoinWithAnd(complete)} remove{(complete is [_] ? "s" : "")} all");
        return $"{string.Join("; ", clauses)}.";

        static string NameWithFlowGoMark(MechanismResult mechanism) =>
            ArmLabels.WithFlowGoMark(mechanism.Name, mechanism.InFlowGo is not FlowGoSupport.No);

        string[] LimitationsRemovedBy(
            MechanismResult other) => [.. other.Limitations.Where(criterion => criterion.IsMet is true)
            .Select(criterion => Invariant($"{criterion.Number}")).Intersect(unmet)];
    }

    /// <summary>The upgrade mechanisms, other than the one being assessed, that remove every limitation.</summary>
    private static IEnumerable<MechanismResult> CompleteRepairs(LimitationsResult result) => result.Mechanisms
        .Where(mechanism => !ReferenceEquals(mechanism, result.SubjectMechanism)
            && mechanism.Limitations.All(criterion => criterion.IsMet is true));

    /// <summary>The limitations behind the unsafe orderings, the most frequent first.</summary>
    private static (string Reason, int Orderings)[] Causes(LimitationsResult result) =>
    [
        .. from cause in result.SubjectMechanism.OrderingsWith(OrderingOutcome.Diverges)
            .CountBy(ordering => ordering.Limitation!.Value)
           orderby cause.Value descending
           select (Invariant($"because {Limitations[cause.Key - 1].Present} (limitation {cause.Key})"), cause.Value),
    ];

    private static IEnumerable<string> ListEvidence(LimitationsResult result)
    {
        if (Causes(result) is [_, ..] causes)
            yield return $"Nodes diverge {string.Join(", or ", causes.Select(cause => cause.Reason))}.";
        if (result.Repair is { Assumes.Count: > 0 } repair)
            yield return $"With {repair.Name}, {string.Join(", and ", repair.Assumes)}.";
    }

    private static IEnumerable<string> Counts(LimitationsResult result)
    {
        string[] causes = [.. Causes(result).Select(cause => Invariant($"{cause.Orderings} diverge {cause.Reason}"))];
        if (causes.Length > 0) yield return $"Of the orderings, {JoinWithAnd(causes)}.";
        if (result.Repair is { } repair) yield return $"{repair.Name} prevents these divergences.";
        string[] best = [.. CompleteRepairs(result).Select(mechanism => mechanism.Name)];
        if (best.Length > 0)
            yield return $"{JoinWithAnd(best)} remove{(best.Length == 1 ? "s" : "")} all four limitations.";
    }

    private static string JoinWithAnd(string[] words) => Strings.Joined(words, "and");
}

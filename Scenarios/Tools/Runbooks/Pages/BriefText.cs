using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The sentences that the screen and the runbook share, before and after the table of mishaps.</summary>
internal static class BriefText
{
    public static string Title(BriefResult result) =>
        $"{(IsDowngrade(result.Plan) ? "Downgrade" : "Upgrade")} of {Words.Count(result.Plan.Nodes.Count, "node")} to "
        + $"{result.Plan.Release.Version}"
        + (result.Occasion.At is { } at ? FormattableString.Invariant($" on {at:yyyy-MM-dd HH:mm} UTC") : "");

    public static bool IsDowngrade(TestedPlan plan) => plan.Release.Version?.CompareTo(plan.Old.Version) < 0;

    /// <summary>Any conflicts with the snapshot, and the plan's own harms.</summary>
    public static IEnumerable<string> Opening(BriefResult result)
    {
        if (result.IsBlocked) return result.Conflicts.Select(conflict => conflict.Text);
        List<string> lines = [.. result.Conflicts.Select(conflict => conflict.Text)];
        if (lines.Count > 0) lines.Add("The runs leave out what the snapshot has scheduled.");
        if (result.Fails) lines.Add("Do not begin: the plan fails without any mishap, so none was tried.");
        lines.Add(DescribeHarms("As planned", result.OwnRuns, result.Plan));
        if (result.SlowRuns.Count > 0)
            lines.Add(DescribeHarms(NodeByNode.SlowCondition, result.SlowRuns, result.Plan));
        return lines;
    }

    /// <summary>What follows the table's rows.</summary>
    public static IEnumerable<(string Name, string Text)> AfterTable(BriefResult result)
    {
        IEnumerable<(string, string)> others = MishapRows.DescribeOthers(result.Mishaps);
        if (result is { Searched: not null, Mishaps: [] }) return [("Not tried", "no mishap applies to this plan.")];
        if (result.Searched is not { } searched || searched == result.Plan) return others;
        IEnumerable<string> counts = searched.Nodes.CountBy(node => node.Role).OrderBy(role => role.Key)
            .Select(role => FormattableString.Invariant($"{role.Value} {NodesFormat.NameOf(role.Key)}"));
        return others.Append(("Scaled down", $"The mishaps ran on {Words.List([.. counts])} nodes."));
    }

    /// <summary>The deadlines, the DKG, and the warnings on the nodes.</summary>
    public static IEnumerable<(string Name, string Text)> Warnings(BriefResult result) =>
    [
        .. PlanWarnings.FindAll(result),
        .. (result.Occasion.Epoch?.Notes ?? []).Select(note => ("Note", note)),
        .. result.Request is { } request ? FleetNotes.FindAll(request) : [],
    ];

    /// <summary>The values that can decide the answer, unless the user's scenario has them.</summary>
    public static IEnumerable<(string Name, string Text)> Assumptions(BriefResult result)
    {
        string[] clauses = [.. AssumedValues.In([result.Plan.Run])
            .Where(value => !value.IsWritten || result.Request is not null).Select(value => value.Clause)];
        if (clauses.Length > 0) yield return ("Assumed in the plan", $"{string.Join("; ", clauses)}.");
        if (result.Plan.Compression > 1)
        {
            yield return ("Compressed", FormattableString.Invariant(
                $"Time ran {result.Plan.Compression} times as fast, so restarts overlap more than in reality."));
        }
    }

    private static string DescribeHarms(string condition, IReadOnlyList<Measurement> runs, TestedPlan plan)
    {
        string[] harms =
        [
            .. from damage in runs.SelectMany(run => Damage.FindAll(run, plan))
               orderby damage.Kind
               group damage by damage.Noun into same
               let count = same.Count()
               select Describe(same.MaxBy(one => one.Size)!)
                   + (count == runs.Count && !same.First().IsGrave ? "" : $" in {Words.Count(count, "run")}")
                   + (same.First().Cause is { } cause ? $" (cause: {CauseText.Name(cause)})" : ""),
        ];
        return $"{condition} ({Words.Count(runs.Count, "run")}): "
            + (harms.Length == 0 ? "no harm, and no stall over 10 s." : $"{string.Join("; ", harms)}.");

        static string Describe(Damage worst) => worst.Kind switch
        {
            DamageKind.Stall => worst.IsOpen ? worst.Text : $"up to {worst.Text}",
            DamageKind.ExpiredTransactions or DamageKind.LostTransactions =>
                FormattableString.Invariant($"up to {worst.Size:N0} {worst.Noun}"),
            _ => worst.Noun,
        };
    }
}

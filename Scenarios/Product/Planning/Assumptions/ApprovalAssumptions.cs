using FlowSim.Scenarios.Format;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Says how many consensus nodes require no approvals, which decides whether verifiers can stop a seal.
/// </summary>
internal static class ApprovalAssumptions
{
    /// <summary>The sentence for those sets that have verifiers; none without such a set.</summary>
    public static IEnumerable<string> Describe(Scenario scenario, PerSet<ParameterSet> allSets)
    {
        PerSet<ParameterSet> sets = allSets.Where(set => HasVerifiers(scenario.WithSet(set)));
        HashSet<int> counts = [];
        if (sets.Text(FormatCount) is not { } countText) return [];
        return counts.SetEquals([0])
            ? ["All consensus nodes require approvals at the start."]
            : [$"Consensus nodes that require no approvals at the start, and so seal without verifiers: {countText}."];

        string FormatCount(ParameterSet set)
        {
            Scenario effective = scenario.WithSet(set);
            int count = CountAtStart(effective);
            counts.Add(count);
            return Invariant($"{count} of {effective.Nodes.Count(node => node.IsParticipant)}");
        }
    }

    /// <summary>The consensus nodes that require no approvals when the run with the first seed starts.</summary>
    public static int CountAtStart(Scenario effective)
    {
        if (effective.Pipeline is null) return 0;
        var run = ResolvedScenario.ForSeed(effective, effective.Seeds[0]);
        LiveChange[] changesAtStart = [.. run.LiveChanges.Where(change => change.Until == SimTime.Zero)];
        return run.Nodes.Index().Count(node => node.Item.IsParticipant && UsualApprovals
            .RequiredBy(changesAtStart, node.Index)
            .LastOrDefault(SettingsAtStart(node.Index).Sealing.RequiredApprovals) == 0);

        PipelineSpec SettingsAtStart(int node) =>
            run.Pipeline!.ForNode(node, run.Upgrade?.Images[run.Upgrade.InitialIndexOf(node)].Name);
    }

    private static bool HasVerifiers(Scenario effective) =>
        effective.Pipeline is not null && effective.Nodes.Any(node => node.Role is Role.Verification);
}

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
        if (counts.SetEquals([0])) return ["All consensus nodes require approvals."];
        string verb = counts.SetEquals([1]) ? "requires" : "require";
        string effect = counts.Contains(0) ? "" : ", so verifiers cannot stop a seal";
        return [$"{countText} consensus nodes {verb} no approvals{effect}."];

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
        return run.Nodes.Index().Count(node => node.Item.IsParticipant
            && SettingsAtStart(node.Index).Sealing.RequiredApprovals == 0);

        PipelineSpec SettingsAtStart(int node) =>
            run.Pipeline!.ForNode(node, run.Upgrade?.Images[run.Upgrade.InitialIndexOf(node)].Name);
    }

    private static bool HasVerifiers(Scenario effective) =>
        effective.Pipeline is not null && effective.Nodes.Any(node => node.Role is Role.Verification);
}

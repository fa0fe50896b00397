using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Words one rollout of a plan for its operators, in real time.</summary>
internal sealed class RolloutText(TestedPlan plan, Rollout rollout)
{
    private readonly NodeSpec[] nodes = plan.NodesIn(rollout.Nodes);

    public string Operators => AreAll(node => Roles.Contains(node.Role)) ? $"{RoleNames} operators"
        : Words.List(OperatorNames, OperatorNames.Length);

    /// <summary>The roles if the operators' nodes of these are meant, and otherwise the nodes' names.</summary>
    public string Nodes => AreAll(node => Roles.Contains(node.Role) && OperatorNames.Contains(node.Operator))
        ? $"your {RoleNames} nodes" : Words.Nodes(nodes);

    /// <summary>Which nodes restart when, in sentences with a leading space.</summary>
    public string Pacing => string.Concat(((string?[])[Waves, Timing, OfflineLimitText, Soak, Lead])
        .OfType<string>().Select(sentence => $" {sentence}"));

    /// <summary>What must hold before the next wave or step.</summary>
    public string Check => rollout switch
    {
        { IsGated: false } => "HEALTHY.",
        { Check: GateCheck.OwnResult } =>
            $"Before and afterwards, every execution node is HEALTHY, and '{PreparationSteps.WatchStep}' passes.",
        _ => $"Before each batch and at the end, all upgraded nodes are HEALTHY, and '{PreparationSteps.WatchStep}' "
            + "passes.",
    };

    private Role[] Roles => [.. nodes.Select(node => node.Role).Distinct().Order()];

    private string RoleNames => Words.List([.. Roles.Select(NodesFormat.NameOf)]);

    private string[] OperatorNames => [.. nodes.Select(node => node.Operator).Distinct()];

    private string? Waves
    {
        get
        {
            if (rollout.Procedure is not null) return "Follow the plan's own procedure.";
            if (nodes.Length == 1 || rollout.Waves.Count < 2) return null;
            string[] sizes = [.. rollout.Waves.Select(DescribeSize)];
            string order = sizes.Distinct().Count() > 1 ? $"in waves of {Words.List(sizes, sizes.Length)}"
                : $"{sizes[0]} at a time";
            return $"Go {order}, on the coordinator's word"
                + (rollout.SoaksAfterCatchUp ? ", each once those before have caught up." : ".");
        }
    }

    private string? Timing => rollout.Pace switch
    {
        Pace.Window { Length: var window } when window > SimDuration.Zero => $"Do so within {Real(window)}.",
        Pace.Habits => "Do so at your usual pace.",
        _ => null,
    };

    private string? OfflineLimitText
    {
        get
        {
            if (rollout.MaxOfflinePerMillion is not { } limit) return null;
            IEnumerable<string> counts =
                from role in nodes.Where(RestartRule.HasWeight).GroupBy(node => node.Role)
                let heaviest = role.MaxBy(node => node.Weight)!
                let count = OfflineLimit.MaxOfflineWeight(heaviest, plan.Run.Spec.Nodes, limit) / heaviest.Weight
                select Words.Count((int)count, $"{NodesFormat.NameOf(role.Key)} node");
            return $"At most {Words.List([.. counts])} may be offline.";
        }
    }

    private string? Soak
    {
        get
        {
            SimDuration soak = rollout.Waves.Select(wave => wave.Soak).DefaultIfEmpty().Max();
            if (soak == SimDuration.Zero) return null;
            return rollout.Waves.Count > 1 ? $"Wait {Real(soak)} after each."
                : $"Wait {Real(soak)} after it {(rollout.SoaksAfterCatchUp ? "has caught up" : "is back")}.";
        }
    }

    private string? Lead =>
        rollout.Lead > SimDuration.Zero ? $"Stage the image {Real(rollout.Lead)} before the restart." : null;

    private static string DescribeSize(Wave wave) => wave switch
    {
        Wave.Canaries { PerRole: var count } => Invariant($"{count}"),
        Wave.Share { PerMillion: var share } => Scalars.Percent.TextOf(share),
        Wave.OfRole { Role: var role } => $"the {NodesFormat.NameOf(role)} nodes",
        Wave.One => "1",
        _ => "the rest",
    };

    private bool AreAll(Func<NodeSpec, bool> matches) => plan.Run.Spec.Nodes.Count(matches) == nodes.Length;

    private string Real(SimDuration simulated) => Clock.FormatDuration(simulated.Times(plan.Compression));
}

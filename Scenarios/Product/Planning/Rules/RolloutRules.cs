using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates releases, which offer an image to nodes that exit as outdated, and rollouts, which install one in
/// waves.</summary>
/// <remarks>A plan holds each entry twice, at the same index: as written (<c>Text</c>), and with its nodes resolved
/// (<c>Spec</c>). The rules run once without a seed, and again for each seed (<c>IsResolvedForSeed</c>) if nodes are
/// selected at random. <c>AreNodesKnown</c> is false only for a random selector without a seed.
/// <c>ShouldValidateNow</c> is stricter: it also skips a fixed selector with a seed, which was validated
/// already.</remarks>
internal static class RolloutRules
{
    /// <summary>Rejects releases that are out of order, or that no node can ever need.</summary>
    public static void Releases(PlannedUpgrade plan)
    {
        for (int i = 0; i < plan.Written.Releases.Count; i++)
        {
            WrittenRelease entry = plan.Written.Releases[i];
            SourcePosition at = entry.Image.At;
            if (i > 0 && entry.At < plan.Written.Releases[i - 1].At)
                throw at.Error("this release is earlier than the one before; list them in order");
            if (i > 0 && plan.Spec.Releases[i].Image == plan.Spec.Releases[i - 1].Image)
                throw at.Error($"'{entry.Image.Text}' is already the newest release; remove one of the two");
            plan.PlannedLength.Validate(entry.TimePosition, entry.At);
            if (plan.OutdatedFrom is null)
                throw at.Error("releases only reach nodes that exit as outdated, and none does here; that requires a "
                    + "version-boundary with the strategy 'hcu', or a protocol-version"
                    + (plan.Scenario.Grid is null ? "" : "; write 'releases' under the strategies that have one"));
        }
    }

    /// <summary>Validates each rollout's timing and operators.</summary>
    public static void ValidateRollouts(PlannedUpgrade plan)
    {
        foreach ((WrittenRollout text, Rollout rollout) in plan.Written.Rollouts.Zip(plan.Spec.Rollouts))
        {
            plan.PlannedLength.Validate(text.FromAt, rollout.From);
            if (rollout.NotBefore is { } height) plan.PlannedLength.Validate(text.FromAt, "height", height.Value);
            if (!plan.IsResolvedForSeed) RejectSingleNodeOperators(plan, text, rollout);
            if (plan.AreNodesKnown(text.Nodes)) RejectGateWithoutResults(plan.Nodes, text, rollout);
        }

        foreach ((int index, Rollout rollout) in plan.Spec.Rollouts.Index())
        {
            if (rollout.AwaitsPrevious && (index == 0 || plan.Spec.Rollouts[index - 1].Procedure is not null))
                throw plan.Written.Rollouts[index].FromAt.Error("'after-previous' needs a rollout without a procedure "
                    + "just before this one in the list; reorder them, or remove the key");
        }
    }

    private static void RejectGateWithoutResults(IReadOnlyList<NodeSpec> nodes, WrittenRollout text, Rollout rollout)
    {
        bool hasExecutionNode = rollout.Nodes.Members.ToArray().Any(node => nodes[node].Role == Role.Execution);
        if (rollout.Check is GateCheck.OwnResult && !hasExecutionNode)
            throw text.Image.At.Error("only execution nodes have results for 'gate: own-result' to compare, and this "
                + "rollout has none; write 'gate: shared'");
    }

    /// <summary>Rejects <c>by: operator</c> if every node has its own operator, as generated nodes do. An
    /// operator decides once for all such rollouts of an image, like those of a study's roles.</summary>
    private static void RejectSingleNodeOperators(PlannedUpgrade plan, WrittenRollout text, Rollout rollout)
    {
        if (!rollout.IsByOperator || text.Nodes is { IsDrawn: true }) return;
        int[] members = [.. plan.Spec.Rollouts.Where(other => other.IsByOperator && other.Image == rollout.Image)
            .SelectMany(other => other.Nodes.Members.ToArray()).Distinct()];
        if (members.DistinctBy(node => plan.Nodes[node].Operator).Count() < members.Length) return;
        throw text.ByAt!.Value.Error("each of these nodes has its own operator, so 'by: operator' has no effect; write "
            + "'by: node', or use a node list with operators");
    }

    /// <summary>Every wave must contain at least one node.</summary>
    public static void RejectEmptyWaves(PlannedUpgrade plan)
    {
        foreach ((WrittenRollout text, Rollout rollout) in plan.Written.Rollouts.Zip(plan.Spec.Rollouts))
        {
            // Check a fixed selector only without a seed, and a random one only with a seed.
            if (plan.ShouldValidateNow(text.Nodes)) RejectEmptyWave(text, rollout, plan);
        }
    }

    private static void RejectEmptyWave(WrittenRollout text, Rollout rollout, PlannedUpgrade plan)
    {
        if (rollout.Waves.Count == 0) return;
        // Only who is in which wave matters, so leave out the rollout's timing and its random omissions.
        Rollout wavesOnly = new(rollout.Image, rollout.Nodes, rollout.From)
        {
            IsByOperator = rollout.IsByOperator,
            Waves = rollout.Waves,
        };
        RolloutPlan plainPlan = new(wavesOnly, plan.Spec, plan.Nodes, new KeyedRandom(0));
        for (int wave = 0; wave < plainPlan.WaveCount; wave++)
        {
            string? problem = ExplainImpossibleWave(rollout.Waves[wave], rollout, plan.Nodes)
                ?? (plainPlan.StepsOf(wave).Count == 0 ? DescribeEmptyWave(rollout, wave, plan.Nodes) : null);
            if (problem is not null) throw text.WavesAt[wave].Error(problem);
        }
    }

    private static string? ExplainImpossibleWave(Wave wave, Rollout rollout, IReadOnlyList<NodeSpec> nodes)
    {
        List<NodeSpec> members = [.. rollout.Nodes.Members.ToArray().Select(node => nodes[node])];
        if (wave is Wave.OfRole { Role: var role } && !members.Exists(node => node.Role == role))
            return $"this rollout has no {NodesFormat.NameOf(role)} nodes; remove the wave, or change 'of'";
        int largestRole = members.GroupBy(node => node.Role).Max(group => group.Count());
        return wave is Wave.Canaries { PerRole: var count } && count > largestRole
            ? FormattableString.Invariant($"no role has {count} nodes in this rollout, at most {largestRole}; write ")
                + "fewer, or { rest: true }"
            : null;
    }

    private static string DescribeEmptyWave(Rollout rollout, int wave, IReadOnlyList<NodeSpec> nodes)
    {
        IGrouping<Role, NodeSpec>[] roles =
            [.. rollout.Nodes.Members.ToArray().Select(node => nodes[node]).GroupBy(node => node.Role)];
        if (rollout.Waves[wave] is not Wave.Share)
            return $"no {string.Join(" or ", roles.Select(role => NodesFormat.NameOf(role.Key)))} node is left for "
                + "this wave, as earlier waves include them all; remove it";
        const decimal perMillionInPercent = 10_000m;
        decimal cumulativePercent =
            rollout.Waves.Take(wave + 1).Sum(candidate => candidate.RaisePerMillion) / perMillionInPercent;
        IGrouping<Role, NodeSpec> largestRole = roles.MaxBy(CountUnits)!;
        string unit = rollout.IsByOperator ? "operators of " : "";
        string remark = roles.Length > 1 ? ", the largest role here," : "";
        string largestRoleText = FormattableString.Invariant(
            $"{CountUnits(largestRole)} {unit}{NodesFormat.NameOf(largestRole.Key)} nodes{remark}");
        return FormattableString
            .Invariant($"this share adds no node: {cumulativePercent:0.####}% of the {largestRoleText} rounds to ")
            + (wave == 0 ? "none" : "no more than the earlier waves include")
            + "; write a larger share or 'canaries: 1', or remove it";

        int CountUnits(IEnumerable<NodeSpec> role) =>
            role.DistinctBy(node => rollout.IsByOperator ? node.Operator : node.Name).Count();
    }

    /// <summary>Rejects two rollouts that begin at the same time and give one node different images. Different start
    /// times are valid: the later rollout then ends the earlier one on the nodes that they share.</summary>
    public static void RejectOverlaps(PlannedUpgrade plan)
    {
        for (int i = 0; i < plan.Spec.Rollouts.Count; i++)
        {
            for (int j = 0; j < i; j++)
            {
                (WrittenRollout text, WrittenRollout earlier) = (plan.Written.Rollouts[i], plan.Written.Rollouts[j]);
                if (!plan.AreNodesKnown(text.Nodes) || !plan.AreNodesKnown(earlier.Nodes)) continue;
                if (Follows(plan.Spec.Rollouts, i, j)) continue;
                RejectOverlap(text, plan.Spec.Rollouts[i], earlier, plan.Spec.Rollouts[j], plan);
            }
        }
    }

    private static void RejectOverlap(
        WrittenRollout text, Rollout rollout, WrittenRollout earlier, Rollout other, PlannedUpgrade plan)
    {
        if (rollout.Image == other.Image || rollout.From != other.From) return;
        foreach (int node in rollout.Nodes.Members)
        {
            if (!other.Nodes.Contains(node)) continue;
            string time = $"{PlannedLength.Format(other.From)} to {PlannedLength.Format(EndOf(other))}";
            throw text.FromAt.Error(FormattableString.Invariant($"{plan.Nodes[node].Name} gets image ")
                + FormattableString.Invariant($"'{earlier.Image.Text}' in the same period from the rollout in line ")
                + FormattableString.Invariant($"{earlier.FromAt.Line}, {time}; start later, or exclude the node"));
        }
    }

    /// <summary>Whether two rollouts overlap in time with different images. Their random selectors must then draw
    /// different nodes.</summary>
    /// <remarks>Only certain overlaps count: a rollout paced by operator habits has no fixed end, and downtimes delay
    /// the end of waves.</remarks>
    public static bool Collide(IReadOnlyList<Rollout> rollouts, int index, int otherIndex)
    {
        (Rollout rollout, Rollout other) = (rollouts[index], rollouts[otherIndex]);
        if (Follows(rollouts, index, otherIndex) || Follows(rollouts, otherIndex, index)) return false;
        return rollout.Image != other.Image && rollout.From <= EndOf(other) && other.From <= EndOf(rollout);
    }

    /// <summary>Whether a rollout comes <c>after</c> another, directly or through others.</summary>
    private static bool Follows(IReadOnlyList<Rollout> rollouts, int later, int earlier) =>
        rollouts[later].After is { } awaited && (awaited == earlier || Follows(rollouts, awaited, earlier));

    private static SimTime EndOf(Rollout rollout)
    {
        SimTime end = rollout.From + (rollout.Pace.Everybody ?? SimDuration.Zero);
        for (int wave = 0; wave + 1 < rollout.Waves.Count; wave++)
            end += rollout.Waves[wave].Soak + rollout.WaveTime;
        return end;
    }

    /// <summary>Rejects giving an image to nodes that all have it already.</summary>
    public static void NothingNew(PlannedUpgrade plan)
    {
        // Each node's image as the plan proceeds; null once it cannot be predicted.
        int?[] imageByNode = new int?[plan.Nodes.Count];
        Array.Fill(imageByNode, 0);
        for (int i = 0; i < plan.Written.Initial.Count; i++)
        {
            WrittenInitial entry = plan.Written.Initial[i];
            NodeSet nodes = plan.InitialNodes[i];
            bool isCertain = plan.AreNodesKnown(entry.Nodes) && entry.ChancePerMillion is null;
            AssignImage(imageByNode, nodes, ImageName.IndexOf(entry.Image, plan.Spec.Images), isCertain, entry.Image,
                verb: "start with", advice: "remove this entry, or select other nodes");
            if (plan.AreNodesKnown(entry.Nodes)) RejectOverriddenInitial(plan, i, nodes);
        }

        foreach ((_, Action<int?[]> apply) in ImageEvents(plan).OrderBy(entry => entry.At)) apply(imageByNode);
    }

    /// <summary>
    /// The planned events that give a node an image or make its image unpredictable, not sorted by time.
    /// </summary>
    private static List<(SimTime At, Action<int?[]> Apply)> ImageEvents(PlannedUpgrade plan)
    {
        List<(SimTime, Action<int?[]>)> events = [];
        foreach (OperatorAct act in plan.Spec.Acts)
            events.Add((act.At, imageByNode => MarkUnknown(imageByNode, act.Nodes)));
        // Any node may get a release, once there is one and nodes exit as outdated.
        if (plan is { OutdatedFrom: { } from, Spec.Releases: [{ At: var at }, ..] })
            events.Add((SimTime.Max(from, at), imageByNode => Array.Fill(imageByNode, null)));
        for (int i = 0; i < plan.Spec.Rollouts.Count; i++)
        {
            (WrittenRollout text, Rollout rollout) = (plan.Written.Rollouts[i], plan.Spec.Rollouts[i]);
            bool isCertain = plan.AreNodesKnown(text.Nodes) && IsCertain(rollout);
            events.Add((rollout.From,
                imageByNode => AssignImage(imageByNode, rollout.Nodes, rollout.Image, isCertain, text.Image,
                verb: "have", advice: "there is nothing to roll out")));
        }

        return events;
    }

    /// <summary>Records the nodes' new image, or null if they are not certain to get it. Throws if all have it
    /// already.</summary>
    private static void AssignImage(int?[] imageByNode, NodeSet nodes, int image, bool isCertain, YamlScalar name,
        string verb,
        string advice)
    {
        bool allHaveImage = true;
        foreach (int node in nodes.Members)
        {
            if (imageByNode[node] == image) continue;
            allHaveImage = false;
            imageByNode[node] = isCertain ? image : null;
        }

        if (allHaveImage) throw name.At.Error($"all these nodes already {verb} image '{name.Text}'; {advice}");
    }

    /// <summary>Rejects an entry of <c>initial</c> if later entries give all its nodes another image.</summary>
    private static void RejectOverriddenInitial(PlannedUpgrade plan, int entryIndex, NodeSet nodes)
    {
        HashSet<int> unreplacedNodes = [.. nodes.Members.ToArray()];
        for (int later = entryIndex + 1; later < plan.Written.Initial.Count; later++)
        {
            WrittenInitial text = plan.Written.Initial[later];
            // An entry that picks its nodes at random may leave any node unreplaced.
            if (!plan.AreNodesKnown(text.Nodes) || text.ChancePerMillion is not null) continue;
            unreplacedNodes.ExceptWith(plan.InitialNodes[later].Members.ToArray());
            if (unreplacedNodes.Count == 0)
                throw plan.Written.Initial[entryIndex].Image.At
                    .Error(FormattableString.Invariant($"line {text.Image.At.Line} ")
                    + "gives all these nodes another image, and the last entry wins; write the larger group first");
        }
    }

    private static void MarkUnknown(int?[] imageByNode, NodeSet nodes)
    {
        foreach (int node in nodes.Members) imageByNode[node] = null;
    }

    /// <summary>Whether a rollout is sure to give every selected node its image.</summary>
    private static bool IsCertain(Rollout rollout) => rollout is
    {
        Restarts: true, NeverPerMillion: 0, WrongPerMillion: 0, Pace.Everybody: not null, Waves.Count: 0,
        NotBefore: null,
    };
}

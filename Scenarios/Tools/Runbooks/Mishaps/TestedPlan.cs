using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>An upgrade plan as one scenario without sets or conditions, with what mishaps and the runbook must know of
/// it. Times are simulated ones, at the target view time.</summary>
internal sealed class TestedPlan
{
    /// <summary>The share of changed chunks that is tried too if the plan's is smaller. Nearly every minute of blocks
    /// then has one.</summary>
    public const string LargerShare = "1%";

    /// <exception cref="ScenarioException">The keys are invalid, or have no upgrade or several.</exception>
    public TestedPlan(YamlMapping keys, MishapFile file)
    {
        (Keys, Run) = (keys, Plan.OnePerSet(file.Parse(keys).Scenarios[0])[0]);
        SpecifiedChange[] changes = Upgrade.HasNetworkReference ? [] : [.. Specification.Of(Run.Spec).Changes];
        if (changes.DistinctBy(change => change.Image).Count() > 1)
            throw new ScenarioException($"brief tries one upgrade, and the scenario {Run.Scenario.Name} activates "
                + "several releases; write each as a scenario of its own");
        Change = changes.FirstOrDefault();
        int? mostRolledOut = Upgrade.Rollouts.GroupBy(rollout => rollout.Image)
            .MaxBy(same => same.Sum(rollout => rollout.Nodes.Members.Length))?.Key;
        ReleaseIndex = Change?.Image ?? mostRolledOut ?? throw new ScenarioException(
            $"the scenario {Run.Scenario.Name} has no rollout and no activation, so it has no plan to try");
    }

    public YamlMapping Keys { get; }

    /// <summary>The run of the first seed.</summary>
    public PlannedRun Run { get; }

    public UpgradeSpec Upgrade => Run.Spec.Upgrade!;

    /// <summary>The change of the rules that the plan activates; null in a rolling upgrade.</summary>
    public SpecifiedChange? Change { get; }

    public int ReleaseIndex { get; }

    public Image Release => Upgrade.Images[ReleaseIndex];

    /// <summary>The image that the release replaces: the commonest of the execution nodes, or else of all. Nodes that
    /// are beyond the release already do not count.</summary>
    public Image Old => field ??= Upgrade.Images[(
        from node in Run.Spec.Nodes.Index()
        group node.Item.Role by Upgrade.InitialIndexOf(node.Index) into same
        where same.Key != ReleaseIndex && (ReleaseIndex == 0 || IsNewer(same.Key) == IsNewer(0))
        orderby same.Count(role => role is Role.Execution) descending, same.Count() descending, same.Key
        select same.Key).FirstOrDefault()];

    /// <summary>Whether the seed decides which nodes begin on an image, or take part in a step.</summary>
    public bool DrawsNodes => Run.EffectiveScenario.Upgrade!.Initial.Any(entry => entry.ChancePerMillion is not null)
        || Selectors.OfOperatorSteps(Run.EffectiveScenario.Upgrade)
            .Any(selector => Selectors.DependsOnSeed(selector, Run.EffectiveScenario));

    public IReadOnlyList<NodeSpec> Nodes => Run.EffectiveScenario.Nodes;

    public IReadOnlyList<WrittenGovernance> Governance => Run.EffectiveScenario.Protocol?.Governance ?? [];

    /// <summary>Real seconds per simulated second.</summary>
    public int Compression => Run.Scenario.Compression?.Factor ?? 1;

    public ulong? Height => (Change as SpecifiedChange.FromHeight)?.Height.Value;

    public ulong? View => Change is SpecifiedChange.FromVersion or SpecifiedChange.FromExecutionVersion
        ? Governance.LastOrDefault(act => act.Call is ContractCall.Emit { Event: ServiceEvent.Activation })?.ActiveView
        : null;

    /// <summary>When the change takes effect; null without one, or if the plan does not fix that.</summary>
    public SimTime? Activation => (Height ?? View) is { } view ? TimeOf(view)
        : (Change as SpecifiedChange.FromTime)?.Time ?? Upgrade.Strategy.Spork?.At;

    /// <summary>The transaction that sets the version boundary at the height; null for none.</summary>
    public WrittenGovernance? Boundary =>
        Governance.LastOrDefault(act => act.Call is ContractCall.SetBoundary && act.NewSoftwareFrom == Height);

    /// <summary>The blocks before a boundary in which governance cannot change it.</summary>
    public ulong FreezePeriod => Governance.Select(act => act.Call).OfType<ContractCall.SetFreezePeriod>()
        .LastOrDefault()?.Blocks ?? Run.Spec.Protocol!.FreezePeriod;

    /// <summary>When the first rollout begins.</summary>
    public SimTime Start => Upgrade.Rollouts.Select((_, index) => StartOf(index)).DefaultIfEmpty().Min();

    /// <summary>Whether execution nodes change their image at the height, and so pause.</summary>
    public bool SwapsAtHeight => Upgrade.Strategy is HeightCoordinatedUpgrade && Height is not null;

    /// <summary>Whether nodes on the two images can disagree, or lack a common message format.</summary>
    public bool IsBreaking => Change is not null || Release.Behaviours.Count > 0 || ChangesNetworking;

    /// <summary>Whether a network with both images may work worse than with either.</summary>
    public bool ChangesNetworking => Release.Messages.Count > 0 || Run.Spec.ImageParameters.Count > 0;

    /// <summary>Whether verifiers can hold up a seal.</summary>
    public bool RequiresApprovals => Run.Spec.AllRequiredApprovals.All(required => required > 0);

    /// <summary>The real share of chunks whose result the release changes, in millionths.</summary>
    public long ChangedShare => (Run.EffectiveScenario.Upgrade!.RealImages ?? Upgrade.Images)[ReleaseIndex].Behaviours
        .Select(rules => rules.Behaviour.SensitivityPerBillion / 1_000).DefaultIfEmpty().Max();

    public bool HasSmallShare => ChangedShare > 0 && ChangedShare < ShareFormat.Share.Parse(LargerShare);

    public static YamlMapping WithLargerShare(YamlMapping keys) => keys.MapScalars((path, text) =>
        path.Split('/') is [_, "upgrade", "images" or "images[]", .., "sensitivity"] ? LargerShare : text);

    public SimTime TimeOf(ulong view) => PlannedLength.TimeOf(view, Run.Set);

    public ulong ViewAt(SimTime time) => PlannedLength.ViewAt(time, Run.Set);

    public bool MissesActivation(Measurement run) => Change is not null && run[DivergenceMetrics.Upgrades.Name] is 0;

    /// <summary>The earliest time at which a rollout can begin.</summary>
    public SimTime StartOf(int index)
    {
        Rollout rollout = Upgrade.Rollouts[index];
        SimTime from = SimTime.Max(rollout.From, TimeOf(rollout.NotBefore?.Value ?? 0));
        return rollout.AwaitedFrom(index) is { } awaited ? SimTime.Max(from, StartOf(awaited)) : from;
    }

    public NodeSpec[] NodesIn(NodeSet nodes) => [.. nodes.Members.ToArray().Select(node => Run.Spec.Nodes[node])];

    /// <summary>The nodes of a role that must or will start the release, the heaviest first.</summary>
    public NodeSpec[] FindUpgrading(Role role)
    {
        bool isStopped = Change is SpecifiedChange.FromVersion or SpecifiedChange.FromRoot || (Change is not null
            && (role is Role.Execution || Upgrade.Strategy.StopOf(role, Old, default) is not null
                || (role is Role.Verification && Upgrade.Drain is not null)));
        return
        [
            .. from node in Run.Spec.Nodes.Index()
               where node.Item is { Weight: > 0, FirstEpoch: 0, TwinOf: null } && node.Item.Role == role
                   && Upgrade.InitialIndexOf(node.Index) != ReleaseIndex
                   && (isStopped || Upgrade.Rollouts.Any(rollout =>
                       rollout.Restarts && rollout.Image == ReleaseIndex && rollout.Nodes.Contains(node.Index)))
               orderby node.Item.Weight descending
               select node.Item,
        ];
    }

    /// <summary>The execution nodes that have the release on their disks before the activation, and from when.
    /// </summary>
    public (NodeSpec Node, SimTime At)[] FindStaged()
    {
        IEnumerable<(NodeSet Nodes, SimTime At)> byRollouts =
            from rollout in Upgrade.Rollouts.Index()
            where rollout.Item.Image == ReleaseIndex && (!rollout.Item.Restarts || rollout.Item.Lead > SimDuration.Zero)
            let window = (rollout.Item.Pace as Pace.Window)?.Length ?? SimDuration.Zero
            select (rollout.Item.Nodes, SimTime.Max(SimTime.Zero, StartOf(rollout.Index) + window - rollout.Item.Lead));
        IEnumerable<(NodeSet Nodes, SimTime At)> byActs = Upgrade.Acts.OfType<OperatorAct.Stage>()
            .Where(act => act.Image == ReleaseIndex).Select(act => (act.Nodes, act.At));
        return
        [
            .. byRollouts.Concat(byActs).Where(staging => staging.At < Activation).OrderBy(staging => staging.At)
                .SelectMany(staging => NodesIn(staging.Nodes), (staging, node) => (Node: node, staging.At))
                .IntersectBy(FindUpgrading(Role.Execution), staged => staged.Node),
        ];
    }

    /// <summary>The entries of a list in a section, such as the <c>rollouts</c> of <c>upgrade</c>.</summary>
    public YamlMapping[] Entries(string section, string list) =>
        [.. (Keys.Find(section) as YamlMapping)?.Find(list)?.ItemsOrSelf.OfType<YamlMapping>() ?? []];

    private bool IsNewer(int image) => Upgrade.Images[image].Version?.CompareTo(Release.Version) > 0;
}

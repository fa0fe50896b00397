using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds and removes everything that goes wrong in a run's inputs, such as faults, bugs and operators'
/// mistakes. What remains is the run's <see cref="Controls">control</see>.</summary>
internal static class Mishaps
{
    private const long AllPerMillion = 1_000_000;
    private const int NoEpoch = int.MaxValue;

    private static readonly Rule[] Rules =
    [
        new(Mishap.Faults, spec => spec.LinkFaults.Count + spec.NodeFaults.Count > 0,
            spec => spec with { LinkFaults = [], NodeFaults = [], Protocol = WithoutRecovery(spec.Protocol) }),
        new(Mishap.Outages, spec => spec.Outages is not null, spec => spec with { Outages = null })
        { MayHappenBy = (spec, end) => EventScreen.FirstOutage(spec) <= end },
        new(Mishap.ByzantineNodes, spec => spec.Liars is not [], spec => spec with { Liars = [] }),
        new(Mishap.DeviatingNodes, spec => spec.Pipeline?.Deviations is [_, ..],
            spec => WithPipeline(spec, pipeline => pipeline with { Deviations = [] })),
        // Without a base rate, the steps are the whole load.
        new(Mishap.LoadSteps, spec => spec.Pipeline?.Workload is { Steps: [_, ..], CallsPerThousandSeconds: > 0 },
            spec => WithPipeline(spec,
                pipeline => pipeline with { Workload = pipeline.Workload with { Steps = [] } })),
        UpgradeRule(Mishap.LateOperators, upgrade => upgrade.Late is not null, upgrade => upgrade with { Late = null }),
        // Staging an image is no mistake: a spork's plan does it by such an action.
        UpgradeRule(Mishap.Mistakes, upgrade => upgrade.Acts.Any(act => act is not OperatorAct.Stage),
            upgrade => upgrade with { Acts = [.. upgrade.Acts.OfType<OperatorAct.Stage>()] }),
        RolloutRule(Mishap.Mistakes, rollout => rollout.WrongPerMillion > 0,
            rollout => rollout with { WrongPerMillion = 0, WrongImage = 0 }),
        UpgradeRule(Mishap.Restarts, upgrade => upgrade.Operators is not { Crashes: [], Restarts: null },
            upgrade => upgrade with { Operators = upgrade.Operators with { Crashes = [], Restarts = null } }) with
        {
            MayHappenBy = (spec, end) => spec.Upgrade!.Operators
                is { Restarts.Lasting: not null } or { Restarts: not null, Crashes: not [] }
                || IsDue(EventScreen.OfCrashes, spec, end),
        },
        UpgradeRule(Mishap.Restores, upgrade => upgrade.Operators.Restores is not null,
            upgrade => upgrade with { Operators = upgrade.Operators with { Restores = null } }) with
        { MayHappenBy = (spec, end) => IsDue(EventScreen.OfRestores, spec, end) },
        UpgradeRule(Mishap.Bugs, upgrade => upgrade.Images.Any(image => image.Bugs is not []),
            upgrade => upgrade with { Images = [.. upgrade.Images.Select(image => image with { Bugs = [] })] }),
        UpgradeRule(Mishap.Bugs, upgrade => upgrade.Images.Any(image => image.FailsOn is not null),
            upgrade => upgrade with { Images = [.. upgrade.Images.Select(image => image with { FailsOn = null })] }),
        // A rollout that no node follows is intended, as a control that does not upgrade.
        RolloutRule(Mishap.OutdatedNodes, rollout => rollout.NeverPerMillion is > 0 and < AllPerMillion,
            rollout => rollout with { NeverPerMillion = 0 }),
        DeviatingNodesRule(Mishap.EarlyNodes, IsEarly),
        DeviatingNodesRule(Mishap.OutdatedNodes, IsOutdated),
        // Joiners that replace leavers are needed, and without an upgrade they cannot have the wrong software.
        new(Mishap.JoiningNodes,
            spec => spec.Upgrade is not null && spec.Nodes.Any(Joins)
                && spec.Nodes.All(node => node.LastEpoch is NoEpoch),
            spec => spec with
            {
                Nodes = [.. spec.Nodes.Select(node => Joins(node) ? node with { FirstEpoch = NoEpoch } : node)],
            }),
    ];

    public static IEnumerable<Mishap> FindIn(RunSpec spec) =>
        Rules.Where(rule => rule.IsIn(spec)).Select(rule => rule.Kind);

    /// <summary>False if all mishaps are random events, and the run's seed draws none until a time.</summary>
    public static bool MayHappenBy(RunSpec spec, SimTime end) =>
        Rules.Any(rule => rule.IsIn(spec) && rule.MayHappenBy(spec, end));

    public static RunSpec Remove(RunSpec spec) =>
        Rules.Aggregate(spec, (remaining, rule) => rule.IsIn(remaining) ? rule.Remove(remaining) : remaining);

    private static bool IsDue(Func<RunSpec, Role, Window, EventScreen?> screen, RunSpec spec, SimTime end) =>
        Enum.GetValues<Role>().Any(role =>
            screen(spec, role, new Window(SimTime.Zero, end + new SimDuration(1)))?.IsDueUnder(spec.Seed) is true);

    /// <summary>Changes the run-wide pipeline, and the copy that each node with switches of its own has.</summary>
    private static RunSpec WithPipeline(RunSpec spec, Func<PipelineSpec, PipelineSpec> change) => spec with
    {
        Pipeline = change(spec.Pipeline!) with
        {
            OfNodes = [.. spec.Pipeline!.OfNodes.Select(own => own with { Spec = change(own.Spec) })],
        },
    };

    private static Rule UpgradeRule(Mishap kind, Predicate<UpgradeSpec> isIn, Func<UpgradeSpec, UpgradeSpec> remove) =>
        new(kind, spec => spec.Upgrade is { } upgrade && isIn(upgrade),
            spec => spec with { Upgrade = remove(spec.Upgrade!) });

    private static Rule RolloutRule(Mishap kind, Func<Rollout, bool> isIn, Func<Rollout, Rollout> remove) =>
        UpgradeRule(kind, upgrade => upgrade.Rollouts.Any(isIn), upgrade => upgrade with
        {
            Rollouts = [.. upgrade.Rollouts.Select(rollout => isIn(rollout) ? remove(rollout) : rollout)],
        });

    /// <summary>A rule for nodes that deviate from the upgrade plan which the rest of their role follows.</summary>
    private static Rule DeviatingNodesRule(Mishap kind, Func<RunSpec, int, bool> deviates) => new(kind,
        spec => spec.Upgrade is not null && PeersOf(spec, deviates).Count > 0,
        spec => spec with { Upgrade = FollowPeers(spec, PeersOf(spec, deviates)) });

    /// <summary>For each deviating node, the last first-epoch node of its role that follows the plan, if there is one.
    /// </summary>
    private static Dictionary<int, int> PeersOf(RunSpec spec, Func<RunSpec, int, bool> deviates)
    {
        int[] firstEpochNodes =
            [.. Enumerable.Range(0, spec.Nodes.Count).Where(node => spec.Nodes[node].FirstEpoch == 0)];
        ILookup<Role, int> compliantByRole = firstEpochNodes.Where(node => !IsEarly(spec, node)
            && !IsOutdated(spec, node))
            .ToLookup(node => spec.Nodes[node].Role);
        return firstEpochNodes.Where(node => deviates(spec, node) && compliantByRole.Contains(spec.Nodes[node].Role))
            .ToDictionary(node => node, node => compliantByRole[spec.Nodes[node].Role].Last());
    }

    /// <summary>Gives some nodes the first image and the rollouts of their peers.</summary>
    private static UpgradeSpec FollowPeers(RunSpec spec, Dictionary<int, int> peers)
    {
        UpgradeSpec upgrade = spec.Upgrade!;
        List<int> kept = [.. Enumerable.Range(0, upgrade.Rollouts.Count)
            .Where(index => !Follow(upgrade.Rollouts[index].Nodes).Members.IsEmpty)];
        return upgrade with
        {
            Initial = [.. upgrade.Initial.Select((_, node) => upgrade.Initial[peers.GetValueOrDefault(node, node)])],
            Rollouts = [.. kept.Select(index => upgrade.Rollouts[index])
                .Select(rollout => rollout with { Nodes = Follow(rollout.Nodes), After = AwaitedBy(rollout) })],
            Acts = [.. upgrade.Acts.Select(act => act with { Nodes = Follow(act.Nodes) })],
        };

        // Who waited for a rollout that has no node left waits for what that one did.
        int? AwaitedBy(Rollout rollout)
        {
            if (rollout.After is not { } awaited) return null;
            return kept.Contains(awaited) ? kept.IndexOf(awaited) : AwaitedBy(upgrade.Rollouts[awaited]);
        }

        NodeSet Follow(NodeSet nodes) => new(spec.Nodes.Count, Enumerable.Range(0, spec.Nodes.Count)
            .Where(node => nodes.Contains(peers.GetValueOrDefault(node, node))));
    }

    /// <summary>Removes a scripted recovery from epoch fallback mode. It answers a fault, and would harm a healthy
    /// network.</summary>
    private static ProtocolSpec? WithoutRecovery(ProtocolSpec? protocol)
    {
        if (protocol is not { BeginsInFallback: false } || !protocol.Governance.Any(Recovers)) return protocol;
        return protocol with { Governance = [.. protocol.Governance.Where(act => !Recovers(act))] };

        static bool Recovers(GovernanceAct act) => act.Call is ContractCall.Recover or ContractCall.RecoverEpoch;
    }

    private static bool Joins(NodeSpec node) => node.FirstEpoch is > 0 and < NoEpoch;

    private static bool IsOutdated(RunSpec spec, int node) =>
        spec.Upgrade!.InitialImageOf(node).Version?.CompareTo(spec.Upgrade.Images[0].Version) < 0;

    /// <summary>Whether a node is restarted at one height before the version boundary, with the software for after it.
    /// Verifiers' regular restarts may begin before it too, but they are spread over a window.</summary>
    private static bool IsEarly(RunSpec spec, int node)
    {
        if (spec.Upgrade is not { Strategy: HeightCoordinatedUpgrade } hcu) return false;
        return hcu.Rollouts.Any(
            rollout => RestartsAtOnce(rollout) && rollout.Nodes.Contains(node) && PrecedesItsBoundary(rollout));

        static bool RestartsAtOnce(Rollout rollout) => rollout.Pace == Pace.AtOnce
            && rollout is { Restarts: true, AddsSwapDelay: false, Waves: [], Procedure: null };

        bool PrecedesItsBoundary(Rollout rollout) => (spec.Protocol?.Governance ?? []).Any(act =>
            act.Call is ContractCall.SetBoundary { Boundary: var boundary }
            && rollout.NotBefore < boundary.Height && hcu.Images[rollout.Image].Meets(boundary.Version));
    }

    /// <summary>How to detect one kind of mishap in a run's inputs, and how to remove it.</summary>
    private sealed record Rule(Mishap Kind, Predicate<RunSpec> IsIn, Func<RunSpec, RunSpec> Remove)
    {
        public Func<RunSpec, SimTime, bool> MayHappenBy { get; init; } = (_, _) => true;
    }
}

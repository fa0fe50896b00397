using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Why blocks or seals stop for good: how operators tell it from other causes, and what they do about it. A
/// new one is a class and its place in the list.</summary>
/// <param name="name">Names the scenario in which its remedy is tried.</param>
public abstract partial class Cause(string name)
{
    private const string CheckAgain = "re-verify";
    private const string CleanUp = "clean up";

    /// <summary>How a remedy ends if nodes refused something right.</summary>
    protected const string ThenCheck = $"Then they {CheckAgain} (see below).";

    /// <summary>How a remedy ends if nodes executed something wrongly.</summary>
    protected const string ThenClean = $"Then {CleanUp} (see below).";

    /// <summary>What these words mean.</summary>
    /// <remarks>flow-go has no command by which a verification node looks at a chunk twice. Each step of cleaning up
    /// undoes what the one before leaves behind; in another order the network halts again.</remarks>
    public static IReadOnlyList<(string Name, string Text)> Terms { get; } =
    [
        ("To " + CheckAgain, "Start the verification node from a backup taken before the halt. It never verifies a "
            + "block twice on its own."),
        ("To " + CleanUp, "Finish each step on all nodes before the next. 1: Diverged execution nodes stop, roll "
            + "back to the last height at which their result matches the seal with 'util rollback-executed-height "
            + "--height HEIGHT --datadir DIR --chunk_data_pack_dir DIR', and re-execute. "
            + $"2: Verification nodes {CheckAgain}. 3: Consensus nodes "
            + "stop, delete the fork evidence with 'util remove-execution-fork --datadir DIR', and restart."),
    ];

    /// <summary>All of them, what is worst first. Of two that fit a run the first is its cause.</summary>
    public static IReadOnlyList<Cause> All { get; } =
        [new FaultyVersion(), new EarlyExecution(), new RefusingVerifiers(), new OutdatedNodes()];

    public string Name => name;

    /// <summary>The cause of a run that stopped; null if it is none of these.</summary>
    public static Cause? Of(Measurement run) => All.FirstOrDefault(cause => cause.Guilty(run).Count > 0);

    /// <summary>Whether it can happen at all where a network changes in some way.</summary>
    public virtual bool Threatens(Playbook playbook) => true;

    /// <summary>The nodes by which a run had this cause; none if it had another.</summary>
    public abstract IReadOnlyList<ProcessStart> Guilty(Measurement run);

    /// <summary>What operators see.</summary>
    public abstract string Seen(BriefOrder order);

    /// <summary>What they do, in this order.</summary>
    public abstract string Remedy(BriefOrder order);

    /// <summary>The same as steps of a scenario's recovery; null if it takes a version that nobody has yet.</summary>
    internal virtual YamlNode[]? Recovery(BriefOrder order, Measurement run) => null;

    /// <summary>The step in which some nodes get a version.</summary>
    private protected static YamlMapping Installs(
        SemanticVersion version, IEnumerable<ProcessStart> at, string after = "0s") =>
        Mapping(("act", "install"), ("image", Rehearsal.ImageOf(version)), ("after", after), ("of", NodesOf(at)));

    private protected static YamlMapping NodesOf(IEnumerable<ProcessStart> starts) =>
        UpgradePlan.Named(starts.Select(start => start.Node).Distinct(StringComparer.Ordinal));

    private protected static readonly YamlNode[] CleanUpSteps =
    [
        Mapping(("act", "roll-back")), Mapping(("act", "verify-again"), ("after", "5m")),
        Mapping(("act", "clear-fork-evidence"), ("after", "10m")),
    ];
}

/// <summary>Execution nodes run the new version on blocks before the height.</summary>
internal sealed class EarlyExecution() : Cause("early-execution")
{
    public override bool Threatens(Playbook playbook) => playbook is ByHeight;

    public override IReadOnlyList<ProcessStart> Guilty(Measurement run) =>
        [.. run.Starts.Where(start => start is { IsManifest: true, IsExposed: true, Role: Role.Execution })];

    public override string Seen(BriefOrder order) => $"Execution nodes that ran {order.Inventory.To} before the height "
        + "have diverged from the rest, or crash repeatedly.";

    public override string Remedy(BriefOrder order) => $"Revert these nodes to {order.Plan.Previous}. {ThenClean} "
        + $"Start each with {order.Inventory.To} once it has stopped at the height.";

    internal override YamlNode[] Recovery(BriefOrder order, Measurement run) =>
        [Installs(order.Plan.Previous, Guilty(run)), .. CleanUpSteps, Installs(order.Inventory.To, Guilty(run), "10m")];
}

/// <summary>Software comes to wrong results by the very rules that it is for.</summary>
internal sealed class FaultyVersion() : Cause("faulty-version")
{
    /// <summary>Nodes that were wrong and never ran a version that does not belong to a block.</summary>
    public override IReadOnlyList<ProcessStart> Guilty(Measurement run) =>
    [
        .. run.Starts.GroupBy(start => start.Node, StringComparer.Ordinal)
            .Where(node => node.Any(start => start.IsManifest) && !node.Any(start => start.IsExposed))
            .Select(node => node.First(start => start.IsManifest)),
    ];

    public override string Seen(BriefOrder order) =>
        "Execution nodes report different results, although each runs the correct version.";

    public override string Remedy(BriefOrder order) =>
        $"{order.Inventory.To} has a bug. {order.Playbook.InsteadOfFaulty(order)} {ThenClean}";

    internal override YamlNode[]? Recovery(BriefOrder order, Measurement run) => order.Playbook.IsOldSound
        ? [Mapping(("act", "install"), ("image", Rehearsal.ImageOf(order.Plan.Previous))), .. CleanUpSteps]
        : null;
}

/// <summary>All verification nodes of a correct chunk have the version of the other side of the height, and refuse it.
/// </summary>
internal sealed class RefusingVerifiers() : Cause("refusing-verifiers")
{
    public override bool Threatens(Playbook playbook) => playbook is ByHeight;

    /// <summary>Who refused the lowest block that as many nodes refused as check a chunk.</summary>
    public override IReadOnlyList<ProcessStart> Guilty(Measurement run)
    {
        if (run[MissingApproval.Kind.Name] is not > 0) return [];
        ProcessStart[] wrong = [.. run.Starts.Where(start => start is { IsManifest: true, Role: Role.Verification })];
        ProcessStart[][] blocks = [.. wrong.SelectMany(start => start.Wrong).Select(blocks => blocks.First)
            .Distinct().Order().Select(height => wrong.Where(start =>
                start.Wrong.Any(blocks => blocks.First <= height && blocks.Last >= height)).ToArray())];
        return blocks.FirstOrDefault(refusing => refusing.Length >= Preparations.PerChunk) ?? wrong;
    }

    public override string Seen(BriefOrder order) =>
        "Execution nodes agree, but verification nodes report a chunk fault, and sealing has stalled.";

    public override string Remedy(BriefOrder order) =>
        "Do not roll back the upgrade. The verification nodes that report the fault install the version for that "
            + $"block: {order.Inventory.To} from the height on, {order.Plan.Previous} before it. {ThenCheck}";

    internal override YamlNode[] Recovery(BriefOrder order, Measurement run)
    {
        IReadOnlyList<ProcessStart> guilty = Guilty(run);
        bool isBeforeHeight = order.Inventory.Newer.Select(one => one.Version).Append(order.Inventory.To)
            .Select(Rehearsal.ImageOf).Contains(guilty[0].Image, StringComparer.Ordinal);
        SemanticVersion right = isBeforeHeight ? order.Plan.Previous : order.Inventory.To;
        return [Installs(right, guilty), Mapping(("act", "verify-again"), ("of", NodesOf(guilty)))];
    }
}

/// <summary>Too many nodes have stopped as their version is too old.</summary>
internal sealed class OutdatedNodes() : Cause("outdated-nodes")
{
    public override bool Threatens(Playbook playbook) => playbook is ByHeight or ByProtocolVersion;

    public override IReadOnlyList<ProcessStart> Guilty(Measurement run) =>
    [
        .. run.Starts.GroupBy(start => start.Node, StringComparer.Ordinal).Select(node => node.Last())
            .Where(last => last.EndedBy == StopCause.Outdated),
    ];

    public override string Seen(BriefOrder order) =>
        "Nodes that stopped because their version is too old are still offline.";

    public override string Remedy(BriefOrder order) => $"Start them with {order.Inventory.To}.";

    internal override YamlNode[] Recovery(BriefOrder order, Measurement run) =>
        [Installs(order.Inventory.To, Guilty(run))];
}

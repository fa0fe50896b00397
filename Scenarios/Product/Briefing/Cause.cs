using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Why blocks or seals stop for good: how operators tell it from other causes, and what they do about it. A
/// new one is a class and its place in the list.</summary>
/// <param name="name">Names the scenario in which its remedy is tried.</param>
public abstract partial class Cause(string name)
{
    /// <summary>What the names of the steps mean.</summary>
    public static IReadOnlyList<(string Name, string Text)> Terms => StepText.Terms;

    /// <summary>All of them, what is worst first. Of two that fit a run the first is its cause.</summary>
    public static IReadOnlyList<Cause> All { get; } =
        [new FaultyVersion(), new EarlyExecution(), new RefusingVerifiers(), new OutdatedNodes(), DivergedNode.Only];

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

    /// <summary>What simulated operators call it, which decides their steps.</summary>
    internal virtual IncidentCause Diagnosis => IncidentCause.Unknown;
}

/// <summary>Execution nodes run the new version on blocks before the height.</summary>
internal sealed class EarlyExecution() : Cause("early-execution")
{
    public override bool Threatens(Playbook playbook) => playbook is ByHeight;

    public override IReadOnlyList<ProcessStart> Guilty(Measurement run) =>
        [.. run.Starts.Where(start => start is { IsManifest: true, IsExposed: true, Role: Role.Execution })];

    public override string Seen(BriefOrder order) => "Sealing has stalled, and execution nodes that ran "
        + $"{order.Inventory.To} before the height have diverged from the rest, or crash repeatedly.";

    internal override IncidentCause Diagnosis => IncidentCause.WrongVersion;

    public override string Remedy(BriefOrder order) =>
        $"Revert these nodes to {order.Plan.Previous} for the blocks before the height.{StepText.Then(Diagnosis)}";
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

    internal override IncidentCause Diagnosis => IncidentCause.FaultyRelease;

    public override string Remedy(BriefOrder order) =>
        $"{order.Inventory.To} has a bug. {order.Playbook.InsteadOfFaulty(order)}{StepText.Then(Diagnosis)}";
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

    internal override IncidentCause Diagnosis => IncidentCause.RefusingVerifiers;

    public override string Remedy(BriefOrder order) => "Do not roll back the upgrade. A block needs "
        + $"{order.Inventory.To} from the height on, and {order.Plan.Previous} before it.{StepText.Then(Diagnosis)}";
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

    internal override IncidentCause Diagnosis => IncidentCause.OfflineNodes;

    public override string Remedy(BriefOrder order) =>
        $"Start them with {order.Inventory.To}, and also any that stop later.{StepText.Then(Diagnosis)}";
}

/// <summary>An execution node ran the wrong version and has diverged, while the network goes on.</summary>
internal sealed class DivergedNode() : Cause("diverged-node")
{
    public static readonly DivergedNode Only = new();

    internal override IncidentCause Diagnosis => IncidentCause.DivergedNode;

    public override bool Threatens(Playbook playbook) => playbook is ByHeight;

    public override IReadOnlyList<ProcessStart> Guilty(Measurement run) =>
        Outcome.IsStuck(run) ? [] : [.. Outcome.WrongOf(run).Where(start => start.IsExposed)];

    public override string Seen(BriefOrder order) =>
        "Sealing goes on, but an execution node exits repeatedly because its state differs from the seal.";

    public override string Remedy(BriefOrder order) => $"Leave all other nodes running.{StepText.Then(Diagnosis)}";
}

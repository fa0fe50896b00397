using FlowSim.Access;
using FlowSim.Clusters;
using FlowSim.Execution;
using FlowSim.Faults;
using FlowSim.Network;
using FlowSim.Sealing;
using FlowSim.Verification;

namespace FlowSim.Specs;

/// <summary>The configuration of a run's transaction pipeline.</summary>
internal sealed record PipelineSpec
{
    public required Workload Workload { get; init; }

    public ClusterSpec Clusters { get; init; } = ClusterSpec.FlowGo;

    public ExecutionSpec Execution { get; init; } = ExecutionSpec.FlowGo;

    public VerificationSpec Verification { get; init; } = VerificationSpec.FlowGo;

    public SealingSpec Sealing { get; init; } = SealingSpec.FlowGo;

    public AccessSpec Access { get; init; } = AccessSpec.FlowGo;

    /// <summary>Nodes that execute or verify differently from the reference behaviour; the first matching entry
    /// applies.</summary>
    public IReadOnlyList<Deviation> Deviations { get; init; } = [];

    /// <summary>The consensus nodes with emergency sealing enabled; if null, <see cref="Sealing"/> applies to
    /// all.</summary>
    public NodeSet? EmergencySealers { get; init; }

    /// <summary>The nodes whose settings differ from these run-wide ones; the first matching entry applies.</summary>
    internal IReadOnlyList<NodeSwitches> OfNodes { get; init; } = [];

    /// <summary>The share of the consensus nodes, in millionths, that usually require no approvals in this network. It
    /// is 0 unless some nodes of the run require none, and no more than that. Only observers read it: such a run's
    /// unverified seals are no symptom.</summary>
    internal long UsualShareWithoutApprovals { get; init; }

    /// <summary>Whether any consensus node with these settings has emergency sealing.</summary>
    internal bool HasEmergencySealing => Sealing.EmergencySealing || EmergencySealers is not null;

    /// <summary>The settings of a node's process.</summary>
    /// <param name="image">The name of the image that it runs; null in a run without images.</param>
    internal PipelineSpec ForNode(int node, string? image)
    {
        foreach (NodeSwitches switches in OfNodes.Items())
        {
            if (switches.Nodes.Contains(node) && switches.Image == image) return switches.Spec;
        }

        return this;
    }

    /// <summary>Whether the run-wide settings, or those of any node, meet a test.</summary>
    internal bool HoldsForAnyNode(Func<PipelineSpec, bool> test) =>
        test(this) || OfNodes.Any(switches => test(switches.Spec));

    /// <summary>The distribution of the time that a starting execution node needs to load its state, or to connect to
    /// the ledger service that holds it.</summary>
    internal Quantiles LoadTime(ProcessingSpec processing) =>
        Execution.Ledger == LedgerPlace.InProcess ? processing.LoadState : processing.ReachLedger;

    /// <summary>A consensus node's sealing rules.</summary>
    public SealingSpec SealingOf(int node) => EmergencySealers is { } nodes
        ? Sealing with { EmergencySealing = nodes.Contains(node) }
        : Sealing;

    /// <summary>How a node executes or verifies.</summary>
    public Behaviour BehaviourOf(int node) =>
        Deviations.FirstOrDefault(deviation => deviation.Nodes.Contains(node))?.Behaviour ?? Behaviour.Specified;
}

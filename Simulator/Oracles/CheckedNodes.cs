using FlowSim.Byzantine;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Oracles;

/// <summary>The oracles' node registry: which invariants apply to each node, and what it can know.</summary>
/// <remarks>The invariants for honest nodes do not apply to Byzantine nodes, or to twins (processes that share an
/// identity): each twin is honest, but together they may equivocate. Nor do they apply to a node that loses its disk,
/// as it has forgotten what it signed.</remarks>
internal sealed class CheckedNodes : NodeDirectory
{
    private readonly bool[] isHonest;
    private readonly bool[] isPunctual;
    private readonly View[] lastKnownView;

    /// <summary>For each node, when it learned of the views after a given one, in order.</summary>
    private readonly List<(View After, SimTime At)>?[] learnedEpochs;
    private readonly Parameters[] parameters;
    private readonly Dictionary<Committee, HashSet<NodeId>> keyHolders = [];
    private View? unsafeFrom;

    public CheckedNodes(RunSpec spec, IReadOnlyList<CommittedEpoch>? initialEpochs = null)
        : base(spec, initialEpochs)
    {
        isHonest = FindHonest();
        isPunctual = FindPunctual();
        parameters = new Parameters[NodeCount];
        for (int node = 0; node < NodeCount; node++)
            parameters[node] = spec.ParametersOf(spec.Upgrade?.InitialIndexOf(node) ?? 0);

        lastKnownView = new View[NodeCount];
        learnedEpochs = new List<(View, SimTime)>?[NodeCount];
        Array.Fill(lastKnownView, spec.Protocol is null ? new View(ulong.MaxValue) : Epochs.Newest.Timing.FinalView);
        foreach (CommittedEpoch epoch in Epochs.All) CheckFaultyWeight(epoch);
    }

    public bool IsHonest(NodeId node) => isHonest[node.Index];

    /// <summary>A consensus node's current parameters.</summary>
    public Parameters ParametersOf(NodeId node) => parameters[node.Index];

    /// <summary>Whether no node is Byzantine, has a twin or forgets what it signed.</summary>
    public bool IsEveryoneHonest => Array.TrueForAll(isHonest, honest => honest);

    /// <summary>Whether a node is never paused and never has a clock offset.</summary>
    public bool IsPunctual(NodeId node) => isPunctual[node.Index];

    /// <summary>Whether a node knows a view's epoch, and so can tell whether it is in that view's committee.</summary>
    public bool Knows(NodeId node, View view) => view <= lastKnownView[node.Index];

    /// <summary>Since when a node has known the epoch of a view; never, if it does not know it.</summary>
    /// <remarks>
    /// An invariant about a past time, such as a deadline, must use this method, not <see cref="Knows"/>.
    /// </remarks>
    internal SimTime KnownSince(NodeId node, View view)
    {
        if (!Knows(node, view)) return SimTime.Never;
        if (learnedEpochs[node.Index] is not { } learned) return SimTime.Zero;
        for (int i = learned.Count - 1; i >= 0; i--)
        {
            if (view > learned[i].After) return learned[i].At;
        }

        return SimTime.Zero;
    }

    /// <summary>Whether a committee member holds a private random-beacon key.</summary>
    public bool HoldsKey(Committee committee, int member) => committee.HasBeaconKey(member)
        && (!keyHolders.TryGetValue(committee, out HashSet<NodeId>? holders)
            || holders.Contains(committee.Members[member]));

    /// <summary>Whether faulty weight is within the safety bound in every epoch known so far.</summary>
    public bool ToleratesFaults => unsafeFrom is null;

    /// <summary>
    /// Whether safety is guaranteed up to a view: any two quorums share an honest member, so a view has at most one QC.
    /// </summary>
    /// <remarks>
    /// After an epoch whose quorums may share no honest member, the chain may have forked, so nodes may disagree from
    /// then on.
    /// </remarks>
    public bool IsSafetyGuaranteed(View view) => unsafeFrom is not { } from || view < from;

    public override bool Learn(EpochState state)
    {
        if (!base.Learn(state)) return false;
        CheckFaultyWeight(Epochs.Newest);
        return true;
    }

    internal override bool LearnOfSpork(EpochEntry epoch)
    {
        if (!base.LearnOfSpork(epoch)) return false;
        CheckFaultyWeight(Epochs.Newest);
        return true;
    }

    internal void SetParameters(NodeId node, Parameters newParameters) => parameters[node.Index] = newParameters;

    /// <summary>Records which key holders listed in a committed epoch really have their keys.</summary>
    internal void RecordKeyHolders(CommittedEpoch epoch, HashSet<NodeId> holders) =>
        keyHolders.TryAdd(epoch.Committee, holders);

    /// <summary>Forgets which epochs a node knows, after its disk was rolled back.</summary>
    internal void ForgetEpochs(NodeId node) => lastKnownView[node.Index] = default;

    /// <summary>Records when a node learned the epochs up to a view.</summary>
    internal void RecordEpochsKnown(NodeId node, View finalView, SimTime at)
    {
        if (Knows(node, finalView)) return;
        (learnedEpochs[node.Index] ??= []).Add((lastKnownView[node.Index], at));
        lastKnownView[node.Index] = finalView;
    }

    /// <summary>Whether the faulty weight is so low that any two quorums share an honest member.</summary>
    internal bool QuorumsShareHonestMember(Committee committee)
    {
        ulong faulty = 0;
        for (int member = 0; member < committee.Size; member++)
        {
            if (!IsHonest(committee.Members[member])) faulty += committee.WeightOf(member);
        }

        return 2 * committee.WeightToCertify > committee.TotalWeight + faulty;
    }

    private void CheckFaultyWeight(CommittedEpoch epoch)
    {
        if (!QuorumsShareHonestMember(epoch.Committee)) unsafeFrom ??= epoch.Timing.FirstView;
    }

    private bool[] FindHonest()
    {
        bool[] honest = new bool[NodeCount];
        Array.Fill(honest, true);
        foreach (NodeFault fault in Spec.NodeFaults)
        {
            if (fault.Effect.Loses != DiskLoss.Everything) continue;
            foreach (int node in fault.Nodes.Members) honest[node] = false;
        }

        foreach (ByzantineBehaviour behaviour in Spec.Liars)
        {
            foreach (int node in behaviour.Nodes.Members) honest[node] = false;
        }

        for (int node = 0; node < honest.Length; node++)
        {
            NodeId identity = IdentityOf(new NodeId(node));
            if (identity.Index == node) continue;
            honest[node] = false;
            honest[identity.Index] = false;
        }

        return honest;
    }

    private bool[] FindPunctual()
    {
        bool[] punctual = new bool[NodeCount];
        Array.Fill(punctual, true);
        foreach (NodeFault fault in Spec.NodeFaults)
        {
            Impairment effect = fault.Effect;
            if (!effect.IsFrozen && effect.ClockOffset == SimDuration.Zero) continue;
            foreach (int node in fault.Nodes.Members) punctual[node] = false;
        }

        return punctual;
    }
}

/// <summary>Records each consensus node's current parameters. Checks nothing.</summary>
internal sealed class ParameterRegister(CheckedNodes checkedNodes) : NoticeObserver(checkedNodes)
{
    private readonly NodeSettings settings = new(checkedNodes.Spec);

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Runs), typeof(Notice.ParametersAgreed), typeof(Notice.ConfigSet), typeof(Notice.Stopped)];

    public override void On(in TraceEvent entry)
    {
        settings.On(entry.Node.Index, entry.Notice, entry.At);
        Parameters current = entry.Notice switch
        {
            Notice.Runs runs => CheckedNodes.Spec.ParametersOf(runs.Image),
            Notice.ParametersAgreed agreed => CheckedNodes.Spec.AgreedParameters[agreed.Number],
            _ => CheckedNodes.ParametersOf(entry.Node),
        };
        CheckedNodes
            .SetParameters(entry.Node, current with { CruiseControl = settings.CruiseControlOf(entry.Node.Index) });
    }
}

/// <summary>
/// Tracks process exits, so that liveness checks exclude those nodes. Operators may stop a node, or it may exit itself,
/// as in flow-go on evidence of incorrect execution. After a spork, each node counts again once it bootstraps from the
/// new root.
/// </summary>
/// <remarks>
/// This tracker checks nothing and runs before the oracles. Only pipeline engines, operators and outages stop a
/// process.
/// </remarks>
internal sealed class ProcessExits(CheckedNodes checkedNodes, Stabilization stabilization)
    : NoticeObserver(checkedNodes)
{
    public override IReadOnlyList<Type> ObservedNotices { get; } =
        checkedNodes.Spec is { Pipeline: null, Upgrade: null, Outages: null }
            ? []
            : [typeof(Notice.Stopped), typeof(Notice.Sporked)];

    public override bool ObservesByzantine => true;

    public override void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Sporked)
        {
            stabilization.RecordSpork(entry.At);
            return;
        }

        if (!CheckedNodes.IsHonest(entry.Node)) return;

        // A stop that an injected fault causes is already known from the spec.
        foreach (NodeFault fault in CheckedNodes.Spec.NodeFaults)
        {
            if (fault.Effect.IsDown && fault.During.From == entry.At && fault.Nodes.Contains(entry.Node.Index))
                return;
        }

        stabilization.RecordExit(entry.Node);
    }
}

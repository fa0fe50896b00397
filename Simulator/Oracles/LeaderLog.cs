using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Oracles;

/// <summary>Tracks each view's leader for observers in a run with a leader rule, using its own instances of the rules.
/// </summary>
/// <remarks>A view's leader is the node that first builds a block in it. Without a block, it is the node that may
/// extend the newest certified block when the view is first entered.</remarks>
internal sealed class LeaderLog
{
    private readonly RunSpec spec;
    private readonly KnownEpochs epochs;
    private readonly ConsensusRules[] rulesByImage;
    private readonly LeaderChoice[] choices;
    private readonly View firstView;
    private readonly List<(NodeId? Leader, bool HasBuilt)> views = [];
    private readonly List<Block> uncertified = [];
    private Block newestCertified;
    private NodeId firstToEnterView;

    public LeaderLog(RunSpec spec, KnownEpochs epochs, Block root)
    {
        (this.spec, this.epochs, rulesByImage) = (spec, epochs, [.. spec.RulesByImage]);
        choices = [.. spec.Nodes.Select(node => new LeaderChoice(rulesByImage[0], epochs, node.Name))];
        (newestCertified, firstView) = (root, root.View);
    }

    /// <summary>A view's leader, predicted from the newest certified block if necessary; null if its epoch is unknown.
    /// </summary>
    public NodeId? FindLeader(View view)
    {
        bool isLogged = view >= firstView && view.Value - firstView.Value < (ulong)views.Count;
        if (isLogged && views[IndexOf(view)].Leader is { } leader) return leader;
        return ChoiceOf(firstToEnterView).LeaderAfter(newestCertified, view);
    }

    /// <summary>The leader selection that a node currently uses.</summary>
    public LeaderChoice ChoiceOf(NodeId node) => choices[node.Index];

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Runs runs when rulesByImage.Length > 1:
                choices[entry.Node.Index] = new(rulesByImage[runs.Image], epochs, spec.Nodes[entry.Node.Index].Name);
                break;
            case Notice.Built { Block: var block }:
                uncertified.Add(block);
                int index = EnsureIndex(block.View);
                if (!views[index].HasBuilt) views[index] = (block.Proposer, HasBuilt: true);
                break;
            case Notice.QcAssembled { Qc: var qc } when qc.View > newestCertified.View:
                Certify(qc);
                break;
            case Notice.Bootstrapped { Head: var head } when head.View > newestCertified.View:
                newestCertified = head;
                break;
            case Notice.EnteredView { View: var view } when views[EnsureIndex(view)].Leader is null:
                firstToEnterView = entry.Node;
                views[IndexOf(view)] = (FindLeader(view), HasBuilt: false);
                break;
        }
    }

    private void Certify(QuorumCertificate qc)
    {
        newestCertified = uncertified.Find(block => block.Id == qc.BlockId) ?? newestCertified;
        uncertified.RemoveUpTo(qc.View);
    }

    private int EnsureIndex(View view)
    {
        while (views.Count <= IndexOf(view)) views.Add(default);
        return IndexOf(view);
    }

    private int IndexOf(View view) => (int)(view.Value - firstView.Value);
}

/// <summary>Forwards the events that determine leaders to the <see cref="LeaderLog"/>. It checks no invariant.
/// </summary>
internal sealed class LeaderRegister(CheckedNodes checkedNodes) : NoticeObserver(checkedNodes)
{
    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Runs), typeof(Notice.Built), typeof(Notice.QcAssembled), typeof(Notice.Bootstrapped),
        typeof(Notice.EnteredView),
    ];

    public override bool ObservesByzantine => true;

    public override void On(in TraceEvent entry) => CheckedNodes.Leaders!.On(entry);
}

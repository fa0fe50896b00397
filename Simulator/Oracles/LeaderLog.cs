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
    private readonly ConsensusRules[] ofImage;
    private readonly LeaderChoice[] choices;
    private readonly View first;
    private readonly List<(NodeId? Leader, bool HasBuilt)> views = [];
    private readonly List<Block> uncertified = [];
    private Block certified;
    private NodeId foremost;

    public LeaderLog(RunSpec spec, KnownEpochs epochs, Block root)
    {
        (this.spec, this.epochs, ofImage) = (spec, epochs, [.. spec.RulesByImage]);
        choices = [.. spec.Nodes.Select(node => new LeaderChoice(ofImage[0], epochs, node.Name))];
        (certified, first) = (root, root.View);
    }

    /// <summary>A view's leader, predicted from the newest certified block if necessary; null if its epoch is unknown.
    /// </summary>
    public NodeId? FindLeader(View view)
    {
        bool isLogged = view >= first && view.Value - first.Value < (ulong)views.Count;
        if (isLogged && views[IndexOf(view)].Leader is { } leader) return leader;
        return ChoiceOf(foremost).After(certified, view);
    }

    /// <summary>The leader selection that a node currently uses.</summary>
    public LeaderChoice ChoiceOf(NodeId node) => choices[node.Index];

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Runs runs when ofImage.Length > 1:
                choices[entry.Node.Index] = new(ofImage[runs.Image], epochs, spec.Nodes[entry.Node.Index].Name);
                break;
            case Notice.Built { Block: var block }:
                uncertified.Add(block);
                int index = Reach(block.View);
                if (!views[index].HasBuilt) views[index] = (block.Proposer, HasBuilt: true);
                break;
            case Notice.QcAssembled { Qc: var qc } when qc.View > certified.View:
                Certify(qc);
                break;
            case Notice.Bootstrapped { Head: var head } when head.View > certified.View:
                certified = head;
                break;
            case Notice.EnteredView { View: var view } when views[Reach(view)].Leader is null:
                foremost = entry.Node;
                views[IndexOf(view)] = (FindLeader(view), HasBuilt: false);
                break;
        }
    }

    private void Certify(QuorumCertificate qc)
    {
        certified = uncertified.Find(block => block.Id == qc.BlockId) ?? certified;
        uncertified.RemoveUpTo(qc.View);
    }

    private int Reach(View view)
    {
        while (views.Count <= IndexOf(view)) views.Add(default);
        return IndexOf(view);
    }

    private int IndexOf(View view) => (int)(view.Value - first.Value);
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

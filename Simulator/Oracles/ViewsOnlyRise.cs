namespace FlowSim.Oracles;

/// <summary>
/// Checks that a node's view only increases, also across restarts, and stays above its finalized view. The two are
/// compared when the node enters a view or acts, not when it finalizes: a lagging node finalizes just before the same
/// QC advances its view. A node's lock is the newest QC in a block that it voted for or proposed.
/// </summary>
internal sealed class ViewsOnlyRise : Oracle
{
    private readonly KnownBlocks blocks;
    private readonly View[] current;
    private readonly View[] locked;
    private readonly View[] finalized;

    public ViewsOnlyRise(CheckedNodes checkedNodes, KnownBlocks blocks)
        : base(
    "A node's current view only increases and stays above its finalized view, and it acts in no other view.",
    checkedNodes)
    {
        this.blocks = blocks;
        current = new View[checkedNodes.NodeCount];
        Array.Fill(current, checkedNodes.Root.View.Next);
        locked = new View[checkedNodes.NodeCount];
        finalized = new View[checkedNodes.NodeCount];
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.EnteredView), typeof(Notice.Voted), typeof(Notice.Built), typeof(Notice.TimedOut),
        typeof(Notice.Finalized), typeof(Notice.Bootstrapped),
    ];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.EnteredView entered:
                JudgeViewChange(entry, entered);
                break;
            case Notice.Bootstrapped { Head: var head }:
                current[node] = head.View.Next;
                finalized[node] = head.View;
                break;
            case Notice.Finalized { Block: var block }:
                finalized[node] = View.Max(finalized[node], block.View);
                break;
            case Notice.Voted { Vote: var vote }:
                JudgeAction(entry, vote.View, "votes");
                if (blocks.Find(vote.BlockId) is { } votedBlock)
                    locked[node] = View.Max(locked[node], votedBlock.Qc.View);
                break;
            case Notice.Built { Block: var block }:
                JudgeAction(entry, block.View, "proposes");
                locked[node] = View.Max(locked[node], block.Qc.View);
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                JudgeAction(entry, timeout.View, "times out");
                if (timeout.NewestQc.View < locked[node])
                    throw Violation(entry, timeout.View, $"times out with the QC of view {timeout.NewestQc.View}",
                        $"it is locked on view {locked[node]}");
                break;
        }
    }

    private void JudgeViewChange(in TraceEvent entry, Notice.EnteredView entered)
    {
        ref View view = ref current[entry.Node.Index];
        if (entered.View <= entered.From || entered.From != view)
            throw Violation(entry, entered.View, $"enters it from view {entered.From}", $"it is in view {view}");
        view = entered.View;
        EnsureAboveFinalized(entry, view);
    }

    private void JudgeAction(in TraceEvent entry, View view, string action)
    {
        if (view != current[entry.Node.Index])
            throw Violation(entry, view, action, $"it is in view {current[entry.Node.Index]}");
        EnsureAboveFinalized(entry, view);
    }

    private void EnsureAboveFinalized(in TraceEvent entry, View view)
    {
        if (view <= finalized[entry.Node.Index])
            throw Violation(entry, view, "is in it", $"it has finalized view {finalized[entry.Node.Index]}");
    }
}

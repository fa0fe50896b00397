namespace FlowSim.Oracles;

/// <summary>
/// Checks that a node never equivocates, even across restarts. A node may time out in a view in which it voted.
/// Repeated timeouts in one view resend one timeout object with an increasing tick (flow-go
/// safetyrules/safety_rules.go).
/// </summary>
internal sealed class NoContradiction(CheckedNodes checkedNodes) : Oracle(
    "A node votes or proposes at most once per view, in increasing views, and never after timing out in it.",
    checkedNodes)
{
    private readonly View[] acknowledged = new View[checkedNodes.NodeCount];
    private readonly Message.Timeout?[] lastTimeouts = new Message.Timeout?[checkedNodes.NodeCount];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Voted), typeof(Notice.Built), typeof(Notice.TimedOut)];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Voted { Vote: var vote }:
                Acknowledge(entry, vote.View, "votes");
                break;
            case Notice.Built { Block: var block }:
                Acknowledge(entry, block.View, "proposes");
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                JudgeTimeout(entry, timeout);
                break;
        }
    }

    private void Acknowledge(in TraceEvent entry, View view, string action)
    {
        ref View highest = ref acknowledged[entry.Node.Index];
        if (view <= highest)
            throw Violation(entry, view, action, lastTimeouts[entry.Node.Index]?.View == highest
                ? $"it timed out in view {highest}" : $"it voted or proposed in view {highest}");
        highest = view;
    }

    private void JudgeTimeout(in TraceEvent entry, Message.Timeout timeout)
    {
        ref View highest = ref acknowledged[entry.Node.Index];
        if (timeout.View < highest)
            throw Violation(entry, timeout.View, "times out", $"it acknowledged view {highest}");
        highest = timeout.View;
        ref Message.Timeout? last = ref lastTimeouts[entry.Node.Index];
        bool isRebroadcast = last?.View == timeout.View;
        if (isRebroadcast
            && (last!.NewestQc.Key != timeout.NewestQc.Key || last.LastViewTc?.Key != timeout.LastViewTc?.Key))
            throw Violation(entry, timeout.View, $"times out with the QC of view {timeout.NewestQc.View}",
                $"it timed out with the QC of view {last.NewestQc.View} before");
        ulong expectedTick = isRebroadcast ? last!.Tick + 1 : 0;
        if (timeout.Tick != expectedTick)
            throw Violation(entry, timeout.View, $"times out with tick {timeout.Tick}",
                $"tick {expectedTick} is expected");
        last = timeout;
    }
}

/// <summary>Checks that only a view's committee members sign messages in it.</summary>
internal sealed class OnlyMembersSpeak(CheckedNodes checkedNodes) : Oracle(
    "Only members of a view's committee vote, propose and time out in it, each under its own identity.", checkedNodes)
{
    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Voted), typeof(Notice.Built), typeof(Notice.Published), typeof(Notice.TimedOut)];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Voted { Vote: var vote }:
                Judge(entry, vote.View, vote.Signer, "votes");
                break;
            case Notice.Built { Block: var block }:
                Judge(entry, block.View, block.Proposer, "proposes");
                break;
            case Notice.Published { Block: var block }:
                Judge(entry, block.View, block.Proposer, "publishes");
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                Judge(entry, timeout.View, timeout.Signer, "times out");
                break;
        }
    }

    private void Judge(in TraceEvent entry, View view, NodeId signer, string action)
    {
        if (signer != CheckedNodes.IdentityOf(entry.Node))
            throw Violation(entry, view, $"{action} as {CheckedNodes.NameOf(signer)}", "that is not its identity");
        if (!CheckedNodes.IsMember(entry.Node, view))
            throw Violation(entry, view, action, "it is not in the committee");
    }
}

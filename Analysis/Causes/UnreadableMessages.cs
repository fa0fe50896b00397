using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records which nodes have dropped messages because they could not read their format, and decides whether
/// that explains a stall.</summary>
internal sealed class UnreadableMessages(RunSpec spec, NodeConditions nodes)
{
    /// <summary>When a process first dropped a kind of message from another, for as long as both run.</summary>
    private readonly SortedDictionary<(int Receiver, int Sender, MessageKind Kind), SimTime> firstDrops = [];

    /// <summary>The joining nodes that have a snapshot. The others wait for an access node, whichever stage needs
    /// them.</summary>
    private readonly HashSet<int> bootstrapped = [];

    /// <summary>Whether a node has yet to finalize the newest finalized block.</summary>
    public Func<int, bool> IsBehind { get; set; } = _ => true;

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Unreadable dropped) firstDrops.TryAdd((node, dropped.From.Index, dropped.Kind), at);
        if (notice is Notice.Bootstrapped) bootstrapped.Add(node);
        if (notice is not (Notice.Started or Notice.Stopped)) return;
        foreach (var link in firstDrops.Keys.Where(link => link.Receiver == node || link.Sender == node).ToArray())
            firstDrops.Remove(link);
    }

    /// <summary>Attributes a wait to a message format if the waiting nodes and the roles that they need drop each
    /// other's messages. Otherwise returns the wait itself; one without a node to blame (a residual cause) gets the
    /// faults that are active between them.</summary>
    public Blocker Explain(Blocker wait, SimTime at, int[] waiting, params Role[] peers)
    {
        FaultKinds faults = ActiveFaults.Affecting(spec, at, waiting, peers);
        Blocker unexplained = wait.Cause.HasTrait(CauseTrait.Residual) ? wait with { Faults = faults } : wait;
        if (firstDrops.Count == 0) return unexplained;

        HashSet<int> waiters = [.. waiting];
        var relevantDrops = firstDrops.Where(drop => CanProlong(drop.Key, wait.Cause)).Where(drop =>
            Needs(drop.Key.Receiver, drop.Key.Sender) || Needs(drop.Key.Sender, drop.Key.Receiver)).ToArray();
        if (relevantDrops is []) return unexplained;
        // A fault that began after the first drop shows that the stage worked in spite of the format.
        FaultKinds faultsAtFirstDrop =
            ActiveFaults.Affecting(spec, relevantDrops.Min(drop => drop.Value), waiting, peers);
        bool hasLaterFault = (faults & ~faultsAtFirstDrop) is not FaultKinds.None;
        if (hasLaterFault) return unexplained;

        // Any other node of a role that drops these messages could have ended the wait too.
        HashSet<(Role, int)> blockedRolesAndSenders =
            [.. relevantDrops.Select(drop => (RoleOf(drop.Key.Receiver), drop.Key.Sender))];
        InvolvedNode[] receivers = [.. firstDrops.Keys
            .Where(link => blockedRolesAndSenders.Contains((RoleOf(link.Receiver), link.Sender)))
            .Select(link => nodes.Describe(link.Receiver, NodeStallState.CannotDecode)).Distinct()];
        return wait with { Cause = StallCause.MessageFormat, Nodes = receivers };

        bool Needs(int node, int peer) => waiters.Contains(node)
            && (peers.Contains(RoleOf(peer)) || (spec.Nodes[node].FirstEpoch > 0 && !bootstrapped.Contains(node)));
    }

    /// <summary>Whether dropping a kind of message can prolong a wait. Roles that need each other for one stage also
    /// exchange messages that only another stage needs.</summary>
    private bool CanProlong((int Receiver, int Sender, MessageKind Kind) link, StallCause cause) => link.Kind switch
    {
        // Consensus also needs pending blocks, but the later stages only finalized ones.
        MessageKind.SyncRequest or MessageKind.SyncResponse or MessageKind.RangeRequest or MessageKind.BatchRequest
            or MessageKind.BlockResponse when IsAfterConsensus(cause) =>
            IsBehind(link.Receiver) || IsBehind(link.Sender),
        MessageKind.ClusterSync => !IsAfterConsensus(cause),
        // A collection node proposes the transactions that it could not pass on.
        MessageKind.Offer => false,
        MessageKind.Submission or MessageKind.Acceptance or MessageKind.Pledge => cause is StallCause.NotForwarded,
        MessageKind.Receipt or MessageKind.ReceiptRequest or MessageKind.ReceiptResponse =>
            cause is StallCause.ReceiptsNotIncluded,
        MessageKind.Approval or MessageKind.ApprovalRequest =>
            cause is StallCause.LostApprovals or StallCause.SealNotIncluded,
        _ => true,
    };

    private static bool IsAfterConsensus(StallCause cause) => cause is StallCause.NotForwarded or StallCause.NotExecuted
        or StallCause.ReceiptsNotIncluded or StallCause.NotVerified or StallCause.LostApprovals
        or StallCause.SealNotIncluded or StallCause.UnavailableGuarantors;

    private Role RoleOf(int node) => spec.Nodes[node].Role;
}

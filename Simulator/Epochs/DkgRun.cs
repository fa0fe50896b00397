using FlowSim.HotStuff;

namespace FlowSim.Epochs;

/// <summary>A running DKG at one node, held only in memory (module/dkg/controller.go).</summary>
/// <remarks>Polls and phase transitions run one at a time, in the order in which they became due. The node's broadcasts
/// are also sent one at a time (broker.go, broadcastLock).</remarks>
internal sealed class DkgRun
{
    private readonly DkgSpec spec;
    private readonly IContractReader contracts;
    private readonly KeyedRandom.Purpose chance;
    private readonly JointFeldman feldman;
    private readonly DkgSchedule schedule;
    private readonly Whiteboard whiteboard;
    private readonly NodeId[] others;
    private readonly Queue<(DkgStep Step, BlockId Block)> steps = new();
    private readonly Queue<ContractSubmission> posts = new();
    private SimTime shareAt;
    private int sharesSent;

    /// <summary>Starts a DKG: the node deals its secret.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="self">The node, a participant.</param>
    /// <param name="contracts">Reads the whiteboard.</param>
    /// <param name="head">The finalized block at which it begins, in the setup phase.</param>
    /// <param name="secret">Represents the node's secret.</param>
    /// <param name="access">The node's access nodes for this DKG.</param>
    public DkgRun(SimTime now, NodeId self, DkgSpec spec, IContractReader contracts, Head head,
        KeyedRandom.Purpose draws, ulong secret, AccessClients access)
    {
        (this.spec, this.contracts, Access) = (spec, contracts, access);
        ServiceEvent.EpochSetup next = head.State.Epochs.Next!.Setup;
        NodeId[] participants = ParticipantsOf(next);
        (Epoch, chance) = (next.Counter, draws.About(next.Counter));
        others = [.. participants.Where(participant => participant != self)];
        feldman = new JointFeldman(Epoch, participants, self);
        schedule = new DkgSchedule(head.Block.View, head.State.Epochs.Current.Setup.Views, spec.PollStep);
        whiteboard = new Whiteboard(Epoch, spec, contracts, access, chance);
        Post(feldman.Deal(secret));
        shareAt = now;
    }

    /// <summary>The epoch that the key is for.</summary>
    public ulong Epoch { get; }

    /// <summary>The access nodes that polls, broadcasts and the result share.</summary>
    public AccessClients Access { get; }

    /// <summary>The result; null until the DKG ends.</summary>
    public DkgOutcome? Outcome { get; private set; }

    /// <summary>When the next share retry, poll or broadcast action is due.</summary>
    public SimTime Deadline => SimTime.Min(shareAt, SimTime.Min(whiteboard.Deadline, PostDeadline));

    private SimTime PostDeadline => posts.TryPeek(out ContractSubmission? post) ? post.Deadline : SimTime.Never;

    /// <summary>An epoch's DKG participants, ascending (reactor_engine.go: the initial identities with weight).
    /// </summary>
    public static NodeId[] ParticipantsOf(ServiceEvent.EpochSetup setup) => [.. setup.Participants
        .Where(member => member is { Role: Role.Consensus, InitialWeight: > 0 }).Select(member => member.Id)];

    public void TakeShare(NodeId from) => feldman.TakeShare(from);

    /// <summary>Queues the polls and phase transitions that a finalized block triggers; they are due at once.</summary>
    public void Finalized(Head head)
    {
        List<DkgStep> reached = [];
        schedule.Reached(head.Block.View, reached);
        foreach (DkgStep step in reached) steps.Enqueue((step, spec.ReadsSealed ? head.LastSealed : head.Block.Id));
    }

    /// <summary>Passes an execution node's response to the running poll and broadcast; the caller must then advance the
    /// DKG.</summary>
    public void Take(SimTime now, Message.Pipeline.ContractAnswer answer)
    {
        whiteboard.Take(now, answer);
        if (posts.TryPeek(out ContractSubmission? post)) post.Take(now, answer);
    }

    /// <summary>Performs the share retries, polls, phase transitions and broadcasts that are due.</summary>
    public void Advance(SimTime now, Head head, Effects into)
    {
        if (now >= shareAt) SendShares(now, into);
        while (Outcome is null && steps.TryPeek(out (DkgStep Step, BlockId Block) due))
        {
            if (!IsDone(due.Step, now, due.Block, head, into)) break;
            steps.Dequeue();
        }

        while (posts.TryPeek(out ContractSubmission? post))
        {
            post.Advance(now, head, isWanted: true, into);
            if (!post.IsOver) break;
            posts.Dequeue();
        }
    }

    private void SendShares(SimTime now, Effects into)
    {
        const ulong JitterDraw = 4;
        var share = new Message.Pipeline.DkgShare(Epoch, sharesSent++);
        foreach (NodeId other in others) into.Send(other, share);
        shareAt = spec.Shares.Allows(sharesSent)
            ? now + spec.Shares.WaitAfter(sharesSent, chance.Draw(JitterDraw, (ulong)sharesSent))
            : SimTime.Never;
    }

    /// <summary>Advances a poll or phase transition as far as possible; true if it is complete.</summary>
    private bool IsDone(DkgStep step, SimTime now, BlockId block, Head head, Effects into)
    {
        switch (step)
        {
            case DkgStep.Poll:
                return HasRead(now, block, head, into);
            case DkgStep.EndShares:
                foreach (ContractCall.DkgPost complaint in feldman.EndShares()) Post(complaint);
                return true;
            case DkgStep.EndComplaints:
                feldman.EndComplaints();
                return true;
            default:
                Outcome = feldman.End();
                return true;
        }
    }

    private bool HasRead(SimTime now, BlockId block, Head head, Effects into)
    {
        IReadOnlyList<ContractCall.DkgPost>? fresh = whiteboard.Look(now, block, head, into);
        if (fresh is null) return false;
        foreach (ContractCall.DkgPost post in fresh)
        {
            if (feldman.Read(post) is { } answer) Post(answer);
        }

        return true;
    }

    private void Post(ContractCall.DkgPost post) => posts.Enqueue(new ContractSubmission(post, spec.Posting,
        looksFirst: false, seen => contracts.Whiteboard(seen, Epoch).Contains(post), Access, chance));
}

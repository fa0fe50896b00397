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
    private readonly Queue<ContractSubmission> pendingPosts = new();
    private SimTime nextSharesAt;
    private int shareAttempts;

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
        nextSharesAt = now;
    }

    /// <summary>The epoch that the key is for.</summary>
    public ulong Epoch { get; }

    /// <summary>The access nodes that polls, broadcasts and the result share.</summary>
    public AccessClients Access { get; }

    /// <summary>The result; null until the DKG ends.</summary>
    public DkgOutcome? Outcome { get; private set; }

    /// <summary>When the next share retry, poll or broadcast action is due.</summary>
    public SimTime Deadline => SimTime.Min(nextSharesAt, SimTime.Min(whiteboard.Deadline, PostDeadline));

    private SimTime PostDeadline => pendingPosts.TryPeek(out ContractSubmission? post) ? post.Deadline : SimTime.Never;

    /// <summary>An epoch's DKG participants, ascending (reactor_engine.go: the initial identities with weight).
    /// </summary>
    public static NodeId[] ParticipantsOf(ServiceEvent.EpochSetup setup) => [.. setup.Participants
        .Where(member => member is { Role: Role.Consensus, InitialWeight: > 0 }).Select(member => member.Id)];

    public void TakeShare(NodeId from) => feldman.TakeShare(from);

    /// <summary>Queues the polls and phase transitions that a finalized block triggers; they are due at once.</summary>
    public void Finalized(Head head)
    {
        List<DkgStep> dueSteps = [];
        schedule.AddStepsDueAt(head.Block.View, dueSteps);
        foreach (DkgStep step in dueSteps) steps.Enqueue((step, spec.ReadsSealed ? head.LastSealed : head.Block.Id));
    }

    /// <summary>Passes an execution node's response to the running poll and broadcast; the caller must then advance the
    /// DKG.</summary>
    public void OnAnswer(SimTime now, Message.Pipeline.ContractAnswer answer)
    {
        whiteboard.OnAnswer(now, answer);
        if (pendingPosts.TryPeek(out ContractSubmission? post)) post.OnAnswer(now, answer);
    }

    /// <summary>Performs the share retries, polls, phase transitions and broadcasts that are due.</summary>
    public void Advance(SimTime now, Head head, Effects into)
    {
        if (now >= nextSharesAt) SendShares(now, into);
        while (Outcome is null && steps.TryPeek(out (DkgStep Step, BlockId Block) due))
        {
            if (!TryCompleteStep(due.Step, now, due.Block, head, into)) break;
            steps.Dequeue();
        }

        while (pendingPosts.TryPeek(out ContractSubmission? post))
        {
            post.Advance(now, head, isWanted: true, into);
            if (!post.IsOver) break;
            pendingPosts.Dequeue();
        }
    }

    private void SendShares(SimTime now, Effects into)
    {
        const ulong JitterDraw = 4;
        var share = new Message.Pipeline.DkgShare(Epoch, shareAttempts++);
        foreach (NodeId other in others) into.Send(other, share);
        nextSharesAt = spec.Shares.Allows(shareAttempts)
            ? now + spec.Shares.WaitAfter(shareAttempts, chance.Draw(JitterDraw, (ulong)shareAttempts))
            : SimTime.Never;
    }

    /// <summary>Advances a poll or phase transition as far as possible; true if it is complete.</summary>
    private bool TryCompleteStep(DkgStep step, SimTime now, BlockId block, Head head, Effects into)
    {
        switch (step)
        {
            case DkgStep.Poll:
                return TryCompletePoll(now, block, head, into);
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

    private bool TryCompletePoll(SimTime now, BlockId block, Head head, Effects into)
    {
        IReadOnlyList<ContractCall.DkgPost>? newPosts = whiteboard.Poll(now, block, head, into);
        if (newPosts is null) return false;
        foreach (ContractCall.DkgPost post in newPosts)
        {
            if (feldman.Read(post) is { } answer) Post(answer);
        }

        return true;
    }

    private void Post(ContractCall.DkgPost post) => pendingPosts.Enqueue(new ContractSubmission(post, spec.Posting,
        queriesFirst: false, state => contracts.Whiteboard(state, Epoch).Contains(post), Access, chance));
}

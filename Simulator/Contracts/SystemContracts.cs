namespace FlowSim.Contracts;

/// <summary>The system contracts' state after a block: immutable, with a pure transition function.</summary>
/// <remarks>flow-core-contracts. An invalid call changes nothing: its transaction is reverted.</remarks>
/// <param name="Planner">Builds the epoch service events.</param>
/// <param name="Clock">The epoch contract.</param>
/// <param name="Clusters">The cluster QC votes for the epoch set up last; null before the first setup. Votes are
/// accepted until that epoch is committed, and kept until the next setup.</param>
/// <param name="Dkg">That epoch's DKG, with the same lifetime as the votes.</param>
/// <param name="Versions">Versions of the execution software.</param>
/// <param name="Ejected">The ejected nodes. Assumption: an ejection also removes the node from the staking table.
/// </param>
internal sealed record SystemContracts(
    EpochPlanner Planner, EpochClock Clock, ClusterVoting? Clusters, DkgContract? Dkg, VersionTable Versions,
    IReadOnlyList<NodeId> Ejected) : ContractState
{
    /// <summary>The contracts that a chain starts with.</summary>
    /// <param name="planner">Builds the epoch service events.</param>
    /// <param name="root">The first epoch.</param>
    public static SystemContracts Root(EpochPlanner planner, ServiceEvent.EpochSetup root) =>
        new(planner, EpochClock.AtStartOf(root), Clusters: null, Dkg: null,
            VersionTable.Empty(planner.Spec.FreezePeriod),
            Ejected: []);

    /// <summary>The height of the last spork's root. A real spork discards the unsealed blocks below that root, so here
    /// they leave the contracts unchanged.</summary>
    internal Height SporkedAt { get; private init; }

    /// <summary>Whether the last block's system transaction failed, and so left a version beacon unsent.</summary>
    internal bool HasSystemTransactionFailed => Versions.IsDirty;

    /// <summary>The contracts after a spork (FlowEpoch.cdc, resetEpoch).</summary>
    /// <param name="epoch">The epoch that begins.</param>
    /// <param name="root">The height of the spork's root.</param>
    internal SystemContracts Reset(ServiceEvent.EpochSetup epoch, Height root) =>
        this with { Clock = EpochClock.AtStartOf(epoch), Clusters = null, Dkg = null, SporkedAt = root };

    /// <summary>Executes a block: its transactions, then the system transaction.</summary>
    /// <param name="view">The block's view.</param>
    /// <param name="height">Its height.</param>
    /// <param name="calls">Its transactions' contract calls, in order.</param>
    /// <returns>The contracts after the block, and the events in order.</returns>
    public (SystemContracts Next, IReadOnlyList<ServiceEvent> Events) Execute(
        View view, Height height, IReadOnlyList<ContractCall> calls)
    {
        if (height < SporkedAt) return (this, []);
        List<ServiceEvent> events = [];
        SystemContracts next = this;
        foreach (ContractCall call in calls.Items()) next = next.AfterCall(call, height, events);

        // A failed system transaction advances no epoch either, and the next block's tries the same version beacon
        // again.
        if (next.Versions.Heartbeat(height) is not var (versions, beacon)) return (next, events);
        if (beacon is not null)
        {
            events.Add(beacon);
            next = next with { Versions = versions };
        }

        return (next.AdvanceBlock(view, events), events);
    }

    private SystemContracts AfterCall(ContractCall call, Height height, List<ServiceEvent> events)
    {
        switch (call)
        {
            case ContractCall.DkgPost post when Clock.Phase == ContractPhase.Setup:
                return this with { Dkg = Dkg!.With(post) };
            case ContractCall.DkgResult result when Clock.Phase == ContractPhase.Setup:
                return this with { Dkg = Dkg!.With(result) };
            case ContractCall.ClusterVote vote when Clock.Phase == ContractPhase.Setup:
                return this with { Clusters = Clusters!.With(vote) };
            case ContractCall.SetBoundary or ContractCall.DeleteBoundary or ContractCall.SetFreezePeriod:
                return this with { Versions = Versions.AfterCall(call, height) };
            case ContractCall.Emit emit:
                events.Add(emit.Event);
                return emit.Event is ServiceEvent.EjectNode eject
                    ? this with { Ejected = [.. Ejected, eject.Id] }
                    : this;
            case ContractCall.RecoverEpoch recover when Clock.AfterRecovery(recover, Planner.Spec) is { } recovered:
                events.Add(recover.Event);
                return this with { Clock = recovered };
            default:
                return this;
        }
    }

    /// <summary>Advances the epoch phase by at most one step, at the end of every block (FlowEpoch.cdc, advanceBlock).
    /// </summary>
    private SystemContracts AdvanceBlock(View view, List<ServiceEvent> events)
    {
        switch (Clock.Phase)
        {
            case ContractPhase.Staking when view >= Planner.StakingEnd(Clock.Current)
                && Planner.NextSetup(Clock.Current, Ejected, Clock.ScheduledEnd) is { } setup:
                events.Add(setup);
                return this with
                {
                    Clock = Clock.SetUp(setup),
                    Clusters = ClusterVoting.For(setup),
                    Dkg = DkgContract.For(setup, Planner.Spec.DkgAgreementPerMillion),
                };
            case ContractPhase.Setup when Clusters!.IsComplete && Dkg!.GroupKey != 0:
                events.Add(EpochPlanner.Commit(Dkg.Epoch, Clusters.Votes, Dkg.GroupKey, Dkg.Members));
                return this with { Clock = Clock with { Phase = ContractPhase.Committed } };
            case ContractPhase.Committed when view >= Clock.Current.Views.FinalView:
                return this with { Clock = EpochClock.AtStartOf(Clock.Next!) };
            default:
                return this;
        }
    }
}

/// <summary>How far the contracts have prepared the next epoch (FlowEpoch.cdc, EpochPhase).</summary>
internal enum ContractPhase : byte
{
    /// <summary>The staking auction runs.</summary>
    Staking,

    /// <summary>The next epoch is set up; the contract waits indefinitely for cluster votes and the DKG.</summary>
    Setup,

    /// <summary>The next epoch is committed.</summary>
    Committed,
}

/// <summary>The epoch contract's state, which advances as blocks are executed (FlowEpoch.cdc).</summary>
/// <remarks>It is unaware of epoch fallback mode, in which nodes ignore its events.</remarks>
/// <param name="Current">The current epoch.</param>
/// <param name="Next">The next one; null before it is set up.</param>
internal sealed record EpochClock(ContractPhase Phase, ServiceEvent.EpochSetup Current, ServiceEvent.EpochSetup? Next)
{
    /// <summary>The current epoch's end by the contract's schedule, which can differ from its target end time. Null
    /// except after a recovery.</summary>
    /// <remarks>The schedule counts epochs and ignores extensions (FlowEpoch.cdc, getTargetEndTimeForEpoch).</remarks>
    public ulong? ScheduledEnd { get; init; }

    /// <summary>The state when an epoch's staking auction begins.</summary>
    public static EpochClock AtStartOf(ServiceEvent.EpochSetup epoch) => new(ContractPhase.Staking, epoch, null);

    /// <summary>The contract's state after the next epoch is set up.</summary>
    public EpochClock SetUp(ServiceEvent.EpochSetup next) => new(ContractPhase.Setup, Current, next);

    /// <summary>The state after a recovery; null if the transaction is reverted (recover_epoch.cdc).</summary>
    /// <remarks>A recovery starts the next epoch or, with unsafeAllowOverwrite, replaces the current one.</remarks>
    internal EpochClock? AfterRecovery(ContractCall.RecoverEpoch recover, ContractsSpec spec)
    {
        ServiceEvent.EpochSetup setup = recover.Event.Setup;
        if (setup.Counter != Current.Counter && setup.Counter != Current.Counter + 1) return null;
        ulong scheduledEndSeconds = unchecked((ScheduledEnd ?? Current.TargetEndTimeSeconds)
            + (setup.Counter - Current.Counter) * spec.TargetDurationSeconds);
        return AtStartOf(setup) with { ScheduledEnd = recover.KeepsSchedule ? scheduledEndSeconds : null };
    }
}

/// <summary>The votes for the root blocks of an epoch's clusters (FlowClusterQC.cdc).</summary>
/// <remarks>Immutable.</remarks>
internal sealed class ClusterVoting
{
    private readonly ServiceEvent.EpochSetup setup;
    private readonly IReadOnlyList<NodeId> voters;
    private bool? isComplete;

    private ClusterVoting(ServiceEvent.EpochSetup setup, IReadOnlyList<NodeId> voters) =>
        (this.setup, this.voters) = (setup, voters);

    /// <summary>The epoch that the clusters are for.</summary>
    public ulong Epoch => setup.Counter;

    /// <summary>Whether more than two thirds of the weight of every cluster has voted.</summary>
    public bool IsComplete => isComplete ??= setup.Clusters.All(HasQuorum);

    /// <summary>The voters of each cluster, ascending.</summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Votes
    {
        get
        {
            var votes = new IReadOnlyList<NodeId>[setup.Clusters.Count];
            for (int i = 0; i < votes.Length; i++)
            {
                List<NodeId> clusterVoters = [];
                foreach (NodeId node in setup.Clusters[i])
                    if (HasVoted(node)) clusterVoters.Add(node);
                votes[i] = clusterVoters;
            }

            return votes;
        }
    }

    /// <summary>Begins the vote for the clusters of an epoch.</summary>
    public static ClusterVoting For(ServiceEvent.EpochSetup setup) => new(setup, []);

    public bool HasVoted(NodeId node) => Participants.Contains(voters, node);

    /// <summary>Adds a vote. Ignores duplicates, votes for another epoch, and non-members.</summary>
    public ClusterVoting With(ContractCall.ClusterVote vote) =>
        vote.Epoch == Epoch && IsMember(vote.From) && !HasVoted(vote.From)
            ? new ClusterVoting(setup, (NodeId[])[.. voters, vote.From])
            : this;

    private bool HasQuorum(IReadOnlyList<NodeId> cluster)
    {
        (ulong voted, ulong total) = (0, 0);
        foreach (NodeId node in cluster)
        {
            ulong weight = WeightOf(node);
            total += weight;
            if (HasVoted(node)) voted += weight;
        }

        return 3 * voted > 2 * total;
    }

    private bool IsMember(NodeId node)
    {
        foreach (IReadOnlyList<NodeId> cluster in setup.Clusters)
            if (Participants.Contains(cluster, node)) return true;
        return false;
    }

    private ulong WeightOf(NodeId node)
    {
        foreach (Participant participant in setup.Participants.Items())
            if (participant.Id == node) return participant.InitialWeight;
        return 0;
    }
}

/// <summary>The DKG contract's state for one epoch: its whiteboard (broadcast log) and submitted results (FlowDKG.cdc).
/// </summary>
/// <remarks>Immutable.</remarks>
internal sealed class DkgContract
{
    private DkgContract(ulong epoch, IReadOnlyList<NodeId> participants, int threshold,
        IReadOnlyList<ContractCall.DkgPost> whiteboard, IReadOnlyList<ContractCall.DkgResult> results) =>
        (Epoch, Members, Threshold, Whiteboard, Results) = (epoch, participants, threshold, whiteboard, results);

    /// <summary>The epoch that the key is for.</summary>
    public ulong Epoch { get; }

    /// <summary>The epoch's consensus nodes with positive weight, ascending.</summary>
    public IReadOnlyList<NodeId> Members { get; }

    /// <summary>More than this many participants must submit the same key.</summary>
    public int Threshold { get; }

    /// <summary>The broadcast messages, in order.</summary>
    public IReadOnlyList<ContractCall.DkgPost> Whiteboard { get; }

    /// <summary>Each participant's first submitted result, in order.</summary>
    public IReadOnlyList<ContractCall.DkgResult> Results { get; }

    /// <summary>The key that enough participants submitted; 0 until then.</summary>
    public ulong GroupKey { get; private init; }

    /// <summary>Begins an epoch's DKG.</summary>
    public static DkgContract For(ServiceEvent.EpochSetup setup, long agreementPerMillion)
    {
        NodeId[] members = Participants.WithWeight(setup.Participants, Role.Consensus);
        return new DkgContract(setup.Counter, members, ThresholdOf(members.Length, agreementPerMillion), [], []);
    }

    /// <summary>The DKG threshold for n members: ⌊(n-1)/2⌋ (1 for two members), or the given share of n if
    /// larger.</summary>
    /// <param name="agreementPerMillion">The share of the members that must be exceeded, in millionths.</param>
    public static int ThresholdOf(int members, long agreementPerMillion = 0)
    {
        int protocolThreshold = members == 2 ? 1 : (members - 1) / 2;
        return int.Max(protocolThreshold, (int)(members * agreementPerMillion / 1_000_000));
    }

    public bool HasResultOf(NodeId node)
    {
        foreach (ContractCall.DkgResult result in Results.Items())
            if (result.From == node) return true;
        return false;
    }

    /// <summary>Adds a broadcast message. Ignores messages for another epoch or from non-participants.</summary>
    public DkgContract With(ContractCall.DkgPost post) => post.Epoch == Epoch && IsMember(post.From)
        ? new DkgContract(Epoch, Members, Threshold, [.. Whiteboard, post], Results) { GroupKey = GroupKey }
        : this;

    /// <summary>Adds a DKG result. Ignores duplicates, results for another epoch, and non-participants.</summary>
    public DkgContract With(ContractCall.DkgResult result)
    {
        if (result.Epoch != Epoch || !IsMember(result.From) || HasResultOf(result.From)) return this;
        ContractCall.DkgResult[] results = [.. Results, result];
        int matchingResults = 0;
        foreach (ContractCall.DkgResult other in results)
            if (other.GroupKey == result.GroupKey) matchingResults++;
        bool decidesKey = GroupKey == 0 && result.GroupKey != 0 && matchingResults > Threshold;
        return new DkgContract(Epoch, Members, Threshold, Whiteboard, results)
        {
            GroupKey = decidesKey ? result.GroupKey : GroupKey,
        };
    }

    private bool IsMember(NodeId node) => Participants.Contains(Members, node);
}

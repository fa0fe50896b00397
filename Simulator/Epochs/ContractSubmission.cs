using FlowSim.Contracts;
using FlowSim.HotStuff;

namespace FlowSim.Epochs;

/// <summary>A node's own call of a system contract, repeated until the contract shows it as of a sealed block.
/// </summary>
/// <remarks>
/// flow-go waits for the transaction's seal and so learns that it was executed (base_client.go). Here the node looks at
/// the contract, which is the same unless an earlier try comes through late. Each try is another transaction.
/// </remarks>
/// <param name="call">What is asked of the contract.</param>
/// <param name="spec">How.</param>
/// <param name="looksFirst">Whether every try begins with a look at the contract.</param>
/// <param name="isSeen">Whether the contract shows it.</param>
/// <param name="draws">The node's.</param>
internal sealed class ContractSubmission(ContractCall call, SubmissionSpec spec, bool looksFirst,
    Func<ContractState, bool> isSeen, Luck.Purpose draws)
{
    private readonly Luck.Purpose chance = draws.About(call.Key);
    private readonly ContractQuestion reading =
        new(new Backoff { Retries = 0 }, spec.AnswerPatience, draws.About(call.Key).About(1));

    private Stage stage;
    private int failures;
    private SimTime next;
    private SimTime tryEnds = SimTime.Never;

    private enum Stage : byte
    {
        Waiting,
        Looking,
        Watching,
    }

    /// <summary>Whether nothing more is to be done: it is seen, or given up.</summary>
    public bool IsOver { get; private set; }

    /// <summary>When something is due.</summary>
    public SimTime Deadline => IsOver ? SimTime.Never
        : SimTime.Min(tryEnds, reading.IsOpen ? reading.Deadline : next);

    /// <summary>Does what is due.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="head">Who may be asked and sent to.</param>
    /// <param name="isWanted">Whether another try still makes sense.</param>
    /// <param name="into">Takes transactions and questions.</param>
    public void Advance(SimTime now, Head head, bool isWanted, Effects into)
    {
        if (!IsOver && stage == Stage.Waiting && now >= next) Try(now, head, isWanted, into);
        if (IsOver || stage == Stage.Waiting) return;
        reading.Advance(now, head, into);
        if (!reading.IsOpen && reading.Contracts is { } contracts && isSeen(contracts)) IsOver = true;
        else if (stage == Stage.Looking) AfterLook(now, head, into);
        else if (now >= tryEnds) Fail(now);
        else if (!reading.IsOpen && now >= next) Look(now, head, into);
    }

    /// <summary>An execution node answers; what follows is due at once.</summary>
    public void Take(SimTime now, Message.Pipeline.ContractAnswer answer) => reading.Take(now, answer);

    private void Try(SimTime now, Head head, bool isWanted, Effects into)
    {
        if (!isWanted || !spec.Retry.Allows(failures)) IsOver = true;
        else if (!looksFirst) Submit(now, head, into);
        else
        {
            stage = Stage.Looking;
            Look(now, head, into);
        }
    }

    private void Look(SimTime now, Head head, Effects into)
    {
        next = now + spec.CheckInterval;
        reading.Begin(now, head.LastSealed);
        reading.Advance(now, head, into);
    }

    private void AfterLook(SimTime now, Head head, Effects into)
    {
        if (reading.IsOpen) return;
        if (reading.Contracts is null) Fail(now);
        else Submit(now, head, into);
    }

    private void Submit(SimTime now, Head head, Effects into)
    {
        (stage, next, tryEnds) = (Stage.Watching, now + spec.CheckInterval, now + spec.Patience);
        IReadOnlyList<NodeId> nodes = head.State.Active(Role.Access);
        if (nodes.Count == 0) return;
        ulong node = chance.Draw(2, (ulong)(failures / spec.FailuresPerAccessNode));
        var id = new TransactionId(chance.Draw(3, (ulong)failures));
        into.Send(nodes[(int)Luck.Below(node, nodes.Count)], new Message.Pipeline.NodeCall(id, call));
    }

    private void Fail(SimTime now)
    {
        reading.Close();
        failures++;
        (stage, tryEnds) = (Stage.Waiting, SimTime.Never);
        next = now + spec.Retry.WaitAfter(failures, chance.Draw(4, (ulong)failures));
    }
}

/// <summary>How a node gets its own transaction to a system contract (module/dkg/broker.go, module/epochs).</summary>
public sealed record SubmissionSpec
{
    /// <summary>How often a failed submission is repeated.</summary>
    public Backoff Retry { get; init; } = new();

    /// <summary>Failures in a row after which another access node is tried (retryMaxConsecutiveFailures).</summary>
    public int FailuresPerAccessNode { get; init; } = 2;

    /// <summary>How often the node looks whether its transaction is sealed (base_client.go,
    /// waitForSealedRetryInterval).</summary>
    public SimDuration CheckInterval { get; init; } = SimDuration.FromSeconds(3);

    /// <summary>How long it looks before the submission counts as failed. An assumption.</summary>
    /// <remarks>In flow-go an access node that cannot be reached is an error at once, and a transaction that an access
    /// node took is waited for up to 5 minutes (waitForSealedMaxDuration). Here nobody tells the node which it is.
    /// </remarks>
    public SimDuration Patience { get; init; } = SimDuration.FromSeconds(30);

    /// <summary>The longest wait for one execution node's answer. The access node's timeout of 3 s applies too.
    /// </summary>
    public SimDuration AnswerPatience { get; init; } = SimDuration.FromSeconds(5);
}

/// <summary>Reads what the system contracts hold for an epoch to come, out of an execution node's answer.</summary>
public interface IContractReader
{
    /// <summary>What stands on the whiteboard of an epoch's key generation, in the order of execution.</summary>
    IReadOnlyList<ContractCall.DkgPost> Whiteboard(ContractState contracts, ulong epoch);

    /// <summary>Whether a participant's result of an epoch's key generation is in.</summary>
    bool HasResult(ContractState contracts, ulong epoch, NodeId participant);

    /// <summary>Whether a collection node's vote for its cluster's root block of an epoch is in.</summary>
    bool HasVoted(ContractState contracts, ulong epoch, NodeId voter);
}

/// <summary>Reads the system contracts; of another epoch than the one set up last they hold nothing.</summary>
public sealed class ContractReader : IContractReader
{
    public IReadOnlyList<ContractCall.DkgPost> Whiteboard(ContractState contracts, ulong epoch) =>
        DkgOf(contracts, epoch)?.Whiteboard ?? [];

    public bool HasResult(ContractState contracts, ulong epoch, NodeId participant) =>
        DkgOf(contracts, epoch)?.HasResultOf(participant) == true;

    public bool HasVoted(ContractState contracts, ulong epoch, NodeId voter) =>
        contracts is SystemContracts { Clusters: { } voting } && voting.Epoch == epoch && voting.HasVoted(voter);

    private static KeyGeneration? DkgOf(ContractState contracts, ulong epoch) =>
        contracts is SystemContracts { Dkg: { } dkg } && dkg.Epoch == epoch ? dkg : null;
}

/// <summary>A participant's looks at the whiteboard: each brings what is new since the last (broker.go, Poll).
/// </summary>
/// <remarks>What a look that failed would have brought comes with the next one.</remarks>
/// <param name="epoch">The epoch that the key is for.</param>
/// <param name="spec">How keys are made.</param>
/// <param name="contracts">Reads the whiteboard.</param>
/// <param name="chance">The node's draws about this key generation.</param>
internal sealed class Whiteboard(ulong epoch, DkgSpec spec, IContractReader contracts, Luck.Purpose chance)
{
    private readonly ContractQuestion reading = new(spec.Reading, spec.Posting.AnswerPatience, chance.About(1));
    private bool isLooking;
    private int read;

    /// <summary>When something is due.</summary>
    public SimTime Deadline => reading.Deadline;

    /// <summary>An execution node answers; what follows is due at once.</summary>
    public void Take(SimTime now, Message.Pipeline.ContractAnswer answer) => reading.Take(now, answer);

    /// <summary>Begins a look, or goes on with it.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="block">As of which block.</param>
    /// <param name="head">Who may be asked.</param>
    /// <param name="into">Takes questions.</param>
    /// <returns>What is new; null while the look goes on.</returns>
    public IReadOnlyList<ContractCall.DkgPost>? Look(SimTime now, BlockId block, Head head, Effects into)
    {
        if (!isLooking) reading.Begin(now, block);
        isLooking = true;
        reading.Advance(now, head, into);
        if (reading.IsOpen) return null;
        isLooking = false;
        if (reading.Contracts is null) return [];
        IReadOnlyList<ContractCall.DkgPost> posts = contracts.Whiteboard(reading.Contracts, epoch);
        int known = read;
        read = int.Max(known, posts.Count);
        return [.. posts.Skip(known)];
    }
}

/// <summary>How often something is tried again and when: waits that double, with jitter (go-retry, as flow-go uses it).
/// </summary>
public sealed record Backoff
{
    /// <summary>Tries after the first one; null for no end.</summary>
    public int? Retries { get; init; }

    /// <summary>Wait after the first failure; each further one is twice as long.</summary>
    public SimDuration FirstWait { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The longest wait, without jitter.</summary>
    public SimDuration LongestWait { get; init; } = SimDuration.FromSeconds(600);

    /// <summary>By how much a wait may be longer or shorter, per cent of it.</summary>
    public int JitterPercent { get; init; } = 25;

    /// <summary>Whether there is another try after so many failures.</summary>
    public bool Allows(int failures) => Retries is not { } retries || failures <= retries;

    /// <summary>How long to wait after a failure.</summary>
    /// <param name="failures">Failures so far, this one included.</param>
    /// <param name="draw">Decides the jitter.</param>
    public SimDuration WaitAfter(int failures, ulong draw)
    {
        SimDuration wait = FirstWait;
        for (int i = 1; i < failures && wait < LongestWait; i++) wait += wait;
        long percent = 100 + JitterPercent - Luck.Below(draw, 2L * JitterPercent);
        return new SimDuration(SimDuration.Min(wait, LongestWait).Nanoseconds / 100 * percent);
    }
}

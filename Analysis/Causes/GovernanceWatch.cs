using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Causes;

/// <summary>Records each governance transaction and its fate in the run's timeline. It has no metrics.</summary>
/// <remarks>A transaction may reach no block, a contract may reject it, and nodes may ignore the service event that it
/// emits.</remarks>
internal sealed class GovernanceWatch(RunSpec spec) : IMeter
{
    public static readonly MeterKind Kind = new([], (spec, _) => new GovernanceWatch(spec))
    {
        Needs = new Requirement("a governance transaction", spec => spec.Protocol?.Governance.Count > 0),
        NeededFrequentNotices = [typeof(Notice.Finalized)],
    };

    private readonly ContractRefusals refusals = new(spec.Protocol);
    private readonly OrderedDictionary<TransactionId, SentCall> sent = [];
    private readonly HashSet<(Height, ulong)> ignoredEvents = [];
    private TimelineRecorder timeline = null!;
    private Height finalizedHeight;

    public void Connect(TimelineRecorder recorder) => timeline = recorder;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Unanswered { Call: { Contract: { Author: null } call } unanswered }:
                OnSent(new TransactionId(unanswered.Id), call, entry.At);
                break;
            case Notice.Submitted { Transaction: { Call: { Author: null } call } transaction }:
                OnSent(transaction.Id, call, entry.At);
                break;
            case Notice.StatusChanged changed when sent.TryGetValue(changed.TransactionId, out SentCall? known):
                known.Status = changed.Status;
                break;
            case Notice.Finalized { Block: var block } when block.Height > finalizedHeight:
                OnFinalized(block, entry.At);
                break;
            case Notice.ServiceEventJudged { Verdict: not (byte)EventVerdict.Processed } judged:
                OnIgnored(judged, entry.At);
                break;
        }
    }

    public void End(SimTime at)
    {
        foreach (SentCall open in sent.Values.Where(call => !call.IsSettled))
            timeline.AppendText(open.Text, $", which {DescribeUnsealed(open)}");
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
    }

    private static string DescribeUnsealed(SentCall open) => open switch
    {
        { Height: { } height } => Invariant($"is in block {height.Value}, but is not sealed by the end"),
        { Status: TransactionStatus.Refused } => "is refused, and reaches no block",
        { Status: TransactionStatus.Expired } => "expires before it reaches a block",
        _ => "reaches no block by the end",
    };

    private static ServiceEvent? EventOf(ContractCall call) =>
        (call as ContractCall.Emit)?.Event ?? (call as ContractCall.RecoverEpoch)?.Event;

    private void OnSent(TransactionId id, ContractCall call, SimTime at)
    {
        if (sent.ContainsKey(id)) return;
        sent[id] = new SentCall(timeline.AddText(at, TimelineEventKind.CallSent, CallText.Name(call, spec)), call);
    }

    private void OnFinalized(Block block, SimTime at)
    {
        finalizedHeight = block.Height;
        foreach (string line in refusals.Describe(block)) Reject(at, line, block.Height);
        if (block.Payload is not Payload.Main payload || sent.Values.All(call => call.IsSettled)) return;
        foreach (Transaction transaction in payload.Guarantees.SelectMany(each => each.Collection.Transactions))
        {
            if (sent.GetValueOrDefault(transaction.Id) is not { Height: null } known) continue;
            // An access node turns the request for a recovery into the call that the block has.
            (known.Call, known.Height, known.IsSettled) =
                (transaction.Call!, block.Height, refusals.Reverted.Remove(transaction.Call!));
        }

        foreach (Seal seal in payload.Seals)
        {
            foreach (SentCall known in sent.Values.Where(call => !call.IsSettled && call.Height == seal.Height))
                OnSealed(known, seal, at);
        }
    }

    private void OnSealed(SentCall known, Seal seal, SimTime at)
    {
        known.IsSettled = true;
        bool isReverted = known.Call is ContractCall.RecoverEpoch { Event.Key: var key }
            && seal.Result.ServiceEvents.All(emitted => emitted.Key != key);
        if (isReverted) Reject(at, CallText.DescribeRevertedRecovery(seal.Height), seal.Height);
        else timeline.RecordSealedCall(known.Text, at);
    }

    /// <summary>Handles a node's rejection of a service event. Every node reports it.</summary>
    private void OnIgnored(Notice.ServiceEventJudged judged, SimTime at)
    {
        SentCall? ignored = sent.Values.FirstOrDefault(known => EventOf(known.Call)?.Key == judged.Event.Key);
        if (ignored is null || !ignoredEvents.Add((judged.Block.Height, judged.Event.Key))) return;
        Reject(at, $"nodes ignore {CallText.Name(ignored.Call, spec)}: {CallText.WhyIgnored(judged)}",
            judged.Block.Height);
    }

    private void Reject(SimTime at, string text, Height block) =>
        timeline.AddText(at, TimelineEventKind.CallRejected, text, block);

    /// <param name="text">The index of its name among the timeline's texts.</param>
    private sealed class SentCall(int text, ContractCall call)
    {
        public int Text => text;

        public ContractCall Call { get; set; } = call;

        /// <summary>What its access node last told the sender.</summary>
        public TransactionStatus? Status { get; set; }

        /// <summary>The finalized block that includes it.</summary>
        public Height? Height { get; set; }

        /// <summary>Whether it is sealed, or was rejected by a contract.</summary>
        public bool IsSettled { get; set; }
    }
}

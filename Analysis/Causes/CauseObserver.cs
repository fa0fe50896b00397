using FlowSim.Analysis.Measures;
using FlowSim.Oracles;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Derives a run's disruptions and their causes from its trace. It has no metrics.</summary>
/// <remarks>It passes each notice to helpers that track the nodes and the work in progress. A
/// <see cref="StallTracker"/> per stage notices when that stage stops advancing, and then asks for its blocker at
/// intervals (samples). Unlike the simulated operators' diagnosis, this sees every node, and no node sees it.</remarks>
internal sealed class CauseObserver : IMeter, IStageProbe
{
    public static readonly MeterKind Kind = new([], (spec, _) => new CauseObserver(spec))
    {
        Frequent = [typeof(Notice.Finalized), typeof(Notice.EnteredView), typeof(Notice.OfCluster)],
    };

    /// <summary>A record keeps this many disruptions of each kind: the unresolved ones, then the longest.</summary>
    private const int MaxKept = 8;

    /// <summary>A record keeps up to this many if they last 30 s, so that each stall that it reports has a
    /// cause.</summary>
    public const int MaxOutages = 16;

    private readonly List<Disruption> found = [], unexecuted = [];
    private readonly RepairStops repairs = new();
    private readonly NodeDirectory directory;
    private readonly NodeConditions nodes;
    private readonly EpochBlockers epochs;
    private readonly FinalityBlockers finality;
    private readonly UnsealedWork work;
    private readonly WorkerConditions workers;
    private readonly SealingBlockers seals;
    private readonly CollectionBlockers collections;
    private readonly ForwardingStalls forwarding;
    private readonly ClusterStalls? clusters;
    private readonly ThrottleStalls throttle;
    private readonly ExecutionBacklog? backlog;
    private readonly StallTracker finalization;
    private readonly StallTracker? sealing, execution;
    private Height executedHeight;
    private Disruption[]? kept;
    private SimTime due;

    private CauseObserver(RunSpec spec)
    {
        (directory, nodes) = (new NodeDirectory(spec), new NodeConditions(spec));
        Recorder = new TimelineRecorder(directory);
        epochs = new EpochBlockers(spec, nodes, found);
        Keys = new BeaconKeyWatch(spec, Recorder);
        finality = new FinalityBlockers(directory, nodes, Keys, Recorder);
        nodes.Formats.IsBehind = node => !Recorder.HasFinalized(node, finality.Final.Height);
        work = new UnsealedWork(nodes);
        workers = new WorkerConditions(spec, nodes, work, Recorder);
        seals = new SealingBlockers(spec, nodes, work, workers, finality);
        collections = new CollectionBlockers(spec, nodes, finality, found);
        forwarding = new ForwardingStalls(spec, nodes, finality, found, () => found.Concat(clusters?.Found ?? []));
        throttle = new ThrottleStalls(finality, found);
        finalization = new StallTracker(StalledStage.Finalization, FinalityBlocker, found);
        if (spec.Pipeline is null) return;
        clusters = new ClusterStalls(spec, nodes, finality, collections);
        Quorums = new ClusterQuorums(nodes, finality, collections.Plan, spec.Pipeline.Clusters.TransactionExpiry);
        backlog = new ExecutionBacklog(finality, found);
        sealing = new StallTracker(StalledStage.Sealing, SealingBlocker, found) { IsPlanned = seals.IsPlanned };
        execution = new StallTracker(StalledStage.Execution, ExecutionBlocker, unexecuted)
        { IsPlanned = seals.IsPlanned };
    }

    public TimelineRecorder Recorder { get; }

    public BeaconKeyWatch Keys { get; }

    /// <summary>Null without a pipeline.</summary>
    public ClusterQuorums? Quorums { get; }

    public void On(in TraceEvent entry)
    {
        if (entry.At > due) SampleUntil(entry.At);
        if (entry.Notice is Notice.OfCluster ofCluster)
        {
            if (clusters?.Advances(entry.Node.Index, ofCluster, entry.At) is true) Schedule();
            return;
        }

        directory.Leaders?.On(entry);
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                Recorder.Reached(entry.Node.Index, block.Height, entry.At);
                if (block.Height > finality.Final.Height) Finalized(block, entry.At);
                break;
            case Notice.EnteredView entered:
                if (entered.View > finality.View) Recorder.Entered(entered.View, entry.At);
                finality.Enter(entered, entry.At);
                break;
            case Notice.Approved approved:
                seals.Worked(entry.Node.Index, approved.Approval.BlockId, approved, entry.At);
                break;
            case Notice.Executed executed:
                Recorder.Executed(entry.Node.Index, executed.Result.Height, entry.At);
                seals.Worked(entry.Node.Index, executed.Result.BlockId, executed, entry.At);
                if (executed.Result.Height > executedHeight) Executed(executed.Result.Height, entry.At);
                break;
            case Notice.Diagnosed { IsOutage: true }:
                Recorder.On(entry.Node.Index, entry.Notice, entry.At);
                finalization.WasDiagnosed = true;
                sealing?.WasDiagnosed = true;
                break;
            case Notice.Submitted submitted:
                collections.Submitted(submitted.Transaction, entry.At);
                forwarding.Submitted(entry.At);
                break;
            case not (Notice.StatusChanged or Notice.TcAssembled or Notice.PartialTcAssembled):
                OnRare(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void Ingested(SimTime at, ClusterId cluster, TransactionId transaction)
    {
        forwarding.Forwarded(at, at);
        Quorums!.Ingested(cluster, at);
    }

    public void Collected(SimTime at, ClusterId cluster, Block clusterBlock) => throttle.Collected(clusterBlock, at);

    public void Started(NodeId executor, IExecutorStatus status) => workers.Executors[executor.Index] = status;

    public void Started(NodeId verifier, IVerifierStatus status) => workers.Verifiers[verifier.Index] = status;

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
    }

    /// <summary>The disruptions of the finished run, in the order in which they began.</summary>
    public IReadOnlyList<Disruption> Disruptions(SimTime end, bool isHalted)
    {
        if (kept is not null) return kept;
        SampleUntil(end);
        finalization.End(end, isHalted, nodes);
        sealing?.End(end, isHalted: false, nodes);
        execution?.End(end, isHalted: false, nodes);
        collections.End(end);
        forwarding.Forwarded(end, null);
        clusters?.End(end);
        throttle.End(end, null);
        forwarding.Included(end, null);
        backlog?.End(end, null);
        epochs.End(end);
        return kept = [.. found.GroupBy(disruption => disruption.Stage).SelectMany(Longest)
            .Concat(Longest(clusters?.Found ?? []))
            .OrderBy(disruption => disruption.During.From).Select(WithExecution)];
    }

    /// <summary>Attaches the overlapping stalls of execution to a stall, unless they only repeat its cause.</summary>
    private Disruption WithExecution(Disruption stall)
    {
        if (!stall.IsStall) return stall;
        // What an executed block still lacks, such as its chunk data, cannot be why execution stopped.
        Disruption[] others = [.. Longest(unexecuted.Where(disruption => disruption.During.Overlaps(stall.During)
            && (stall.Obstacle.IsExecuted || disruption.Obstacle.Cause != stall.Obstacle.Cause)))];
        return others is [] ? stall : stall with { OfExecution = others };
    }

    private static IEnumerable<Disruption> Longest(IEnumerable<Disruption> disruptions)
    {
        return disruptions.OrderByDescending(Length).Take(MaxOutages)
            .Where((disruption, rank) => rank < MaxKept || Length(disruption) >= StallSamples.Aftermath);

        static SimDuration Length(Disruption disruption) =>
            (disruption.During.Until ?? SimTime.Never) - disruption.During.From;
    }

    private Blocker FinalityBlocker(SimTime at) =>
        repairs.Attributed(finality.At(at, seals.Fork), finalization.Since);

    /// <summary>What keeps blocks from being sealed; null while finalization stalls, which accounts for that.</summary>
    private Blocker? SealingBlocker(SimTime at) => at - finalization.Since < StallTracker.Onset
        ? repairs.Attributed(seals.At(at, backlog!.Blocker), sealing!.Since)
        : null;

    private Blocker? ExecutionBlocker(SimTime at) => seals.OfExecution(at, executedHeight) is { } blocker
        ? repairs.Attributed(blocker, execution!.Since)
        : finalization.Latest;

    private void Executed(Height height, SimTime at)
    {
        executedHeight = height;
        execution?.Advance(at, finality.View);
        Schedule();
    }

    private bool IsWorking(int node, SimTime at) => nodes.Absence(node, at) is null
        && (directory.Spec.Nodes[node].Role is not Role.Execution || work.HasSealedResult(node));

    private void OnRare(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.StepTaken && IsWorking(node, at)) repairs.Add(directory.Spec.Nodes[node].Name, at);
        if (notice is Notice.StepTaken or Notice.Mended or Notice.Sporked)
        {
            finalization.Repair();
            sealing?.Repair();
            execution?.Repair();
        }

        directory.On(notice);
        Recorder.On(node, notice, at);
        nodes.On(node, notice, at);
        epochs.On(node, notice);
        Keys.On(node, notice, at);
        finality.On(node, notice, at);
        seals.On(node, notice, at);
        collections.On(node, notice, at);
        clusters?.On(node, notice, at);
        Schedule();
    }

    private void Finalized(Block block, SimTime at)
    {
        Height before = work.Sealed;
        Recorder.Finalized(block, at);
        finality.Finalized(block);
        seals.Finalized(block, at);
        epochs.Finalized(block, at);
        if (block.State is KeyValueSnapshot state) Keys.Follow(state.Epochs, at);
        collections.Finalized(block, at);
        clusters?.FollowEpoch(at);
        backlog?.Finalized(Recorder.ExecutedHeight, at);
        finalization.Advance(at, finality.View);
        if (block.Payload is Payload.Main { Guarantees.Count: > 0 }) forwarding.Included(at, at);
        if (work.Sealed > before) sealing?.Advance(at, finality.View);
        Schedule();
    }

    /// <summary>Takes the samples that fell due since the last event, while the state is still theirs.</summary>
    private void SampleUntil(SimTime now)
    {
        for (Schedule(); due < now; Schedule())
        {
            if (due == finalization.Due) finalization.Sample(due);
            else if (due == collections.Due) SampleCollections(due);
            else if (due == clusters!.Due) clusters.Sample(due);
            else if (due == execution!.Due) execution.Sample(due);
            else sealing!.Sample(due);
        }
    }

    private void SampleCollections(SimTime at)
    {
        collections.Sample(at);
        Quorums!.Sample(at);
    }

    private void Schedule() => due = SimTime.Min(SimTime.Min(finalization.Due, collections.Due),
        clusters is null ? SimTime.Never : SimTime.Min(clusters.Due, SimTime.Min(execution!.Due, sealing!.Due)));
}

using FlowSim.Analysis.Divergence;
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
        NeededFrequentNotices = [typeof(Notice.Finalized), typeof(Notice.EnteredView), typeof(Notice.OfCluster)],
    };

    /// <summary>A record keeps this many disruptions of each kind: the unresolved ones, then the longest. Each names
    /// its nodes, so a run of days must not keep them all.</summary>
    private const int MaxKeptPerStage = 64;

    private readonly List<Disruption> disruptions = [], executionStalls = [];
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
    private readonly StallTracker finalizationTracker;
    private readonly StallTracker? sealingTracker, executionTracker;
    private readonly SealableHeight sealable;
    private Disruption[]? finalDisruptions;
    private SimTime nextSampleAt;

    private CauseObserver(RunSpec spec)
    {
        (directory, nodes) = (new NodeDirectory(spec), new NodeConditions(spec));
        Recorder = new TimelineRecorder(directory);
        epochs = new EpochBlockers(spec, nodes, disruptions);
        BeaconKeys = new BeaconKeyWatch(spec, Recorder);
        finality = new FinalityBlockers(directory, nodes, BeaconKeys, Recorder);
        nodes.Formats.IsBehind = node => !Recorder.HasFinalized(node, finality.FinalBlock.Height);
        work = new UnsealedWork(nodes);
        workers = new WorkerConditions(spec, nodes, work, Recorder);
        seals = new SealingBlockers(spec, nodes, work, workers, finality);
        collections = new CollectionBlockers(spec, nodes, finality, disruptions);
        forwarding = new ForwardingStalls(spec, nodes, finality, disruptions,
            () => disruptions.Concat(clusters?.Disruptions ?? []));
        sealable = new SealableHeight(spec);
        throttle = new ThrottleStalls(finality, disruptions);
        finalizationTracker = new StallTracker(StalledStage.Finalization, FinalityBlocker, disruptions);
        if (spec.Pipeline is null) return;
        clusters = new ClusterStalls(spec, nodes, finality, collections);
        Quorums = new ClusterQuorums(nodes, finality, collections.Plan, spec.Pipeline.Clusters.TransactionExpiry);
        backlog = new ExecutionBacklog(finality, disruptions);
        sealingTracker = new StallTracker(StalledStage.Sealing, SealingBlocker, disruptions)
        { IsPlanned = seals.IsPlanned, Upstream = finalizationTracker };
        executionTracker = new StallTracker(StalledStage.Execution, ExecutionBlocker, executionStalls)
        { IsPlanned = seals.IsPlanned };
    }

    public TimelineRecorder Recorder { get; }

    public BeaconKeyWatch BeaconKeys { get; }

    /// <summary>Null without a pipeline.</summary>
    public ClusterQuorums? Quorums { get; }

    public void On(in TraceEvent entry)
    {
        if (entry.At > nextSampleAt) SampleUntil(entry.At);
        if (entry.Notice is Notice.OfCluster ofCluster)
        {
            if (clusters?.Advances(entry.Node.Index, ofCluster, entry.At) is true) ScheduleNextSample();
            return;
        }

        directory.Leaders?.On(entry);
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                Recorder.OnNodeFinalized(entry.Node.Index, block.Height, entry.At);
                if (block.Height > finality.FinalBlock.Height) OnNewHeightFinalized(block, entry.At);
                break;
            case Notice.EnteredView entered:
                if (entered.View > finality.View) Recorder.OnViewEntered(entered.View, entry.At);
                finality.OnEnteredView(entered, entry.At);
                break;
            case Notice.Approved approved:
                seals.RecordWork(entry.Node.Index, approved.Approval.BlockId, approved, entry.At);
                break;
            case Notice.Executed executed:
                Recorder.Executed(entry.Node.Index, executed.Result.Height, entry.At);
                seals.RecordWork(entry.Node.Index, executed.Result.BlockId, executed, entry.At);
                if (sealable.Advance(entry.Node.Index, executed.Result.Height)) OnNewHeightExecuted(entry.At);
                break;
            case Notice.Diagnosed { IsOutage: true }:
                Recorder.On(entry.Node.Index, entry.Notice, entry.At);
                finalizationTracker.WasDiagnosed = true;
                sealingTracker?.WasDiagnosed = true;
                break;
            case Notice.Submitted submitted:
                collections.OnSubmitted(submitted.Transaction, entry.At);
                forwarding.OnSubmitted(entry.At);
                break;
            case not (Notice.StatusChanged or Notice.TcAssembled or Notice.PartialTcAssembled):
                OnInfrequent(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void Ingested(SimTime at, ClusterId cluster, TransactionId transaction)
    {
        forwarding.OnForwarded(at, at);
        Quorums!.OnIngested(cluster, at);
    }

    public void Collected(SimTime at, ClusterId cluster, Block clusterBlock) =>
        throttle.OnClusterBlock(clusterBlock, at);

    public void Started(NodeId executor, IExecutorStatus status) => workers.Executors[executor.Index] = status;

    public void Started(NodeId verifier, IVerifierStatus status) => workers.Verifiers[verifier.Index] = status;

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
    }

    /// <summary>The disruptions of the finished run, in the order in which they began.</summary>
    public IReadOnlyList<Disruption> Disruptions(SimTime end, bool isHalted)
    {
        if (finalDisruptions is not null) return finalDisruptions;
        SampleUntil(end);
        finalizationTracker.End(end, isHalted, nodes);
        sealingTracker?.End(end, isHalted: false, nodes);
        executionTracker?.End(end, isHalted: false, nodes);
        collections.End(end);
        forwarding.OnForwarded(end, null);
        clusters?.End(end);
        throttle.End(end, null);
        forwarding.OnIncluded(end, null);
        backlog?.End(end, null);
        epochs.End(end);
        return finalDisruptions = [.. disruptions.GroupBy(disruption => disruption.Stage).SelectMany(KeepLongest)
            .Concat(KeepLongest(clusters?.Disruptions ?? []))
            .OrderBy(disruption => disruption.During.From).Select(WithExecutionStalls)];
    }

    /// <summary>Attaches the overlapping stalls of execution to a stall, unless they only repeat its cause.</summary>
    private Disruption WithExecutionStalls(Disruption stall)
    {
        if (!stall.IsStall) return stall;
        // What an executed block still lacks, such as its chunk data, cannot be why execution stopped.
        Disruption[] otherCauses =
            [.. KeepLongest(executionStalls.Where(disruption => disruption.During.Overlaps(stall.During)
            && (stall.Obstacle.IsExecuted || disruption.Obstacle.Cause != stall.Obstacle.Cause)))];
        return otherCauses is [] ? stall : stall with { OfExecution = otherCauses };
    }

    private static IEnumerable<Disruption> KeepLongest(IEnumerable<Disruption> candidates) => candidates
        .OrderByDescending(disruption => (disruption.During.Until ?? SimTime.Never) - disruption.During.From)
        .Take(MaxKeptPerStage);

    private Blocker FinalityBlocker(SimTime at) =>
        repairs.Attribute(finality.BlockerAt(at, seals.Fork), finalizationTracker.LastProgressAt);

    /// <summary>What keeps blocks from being sealed; null while finalization stalls, which accounts for that.</summary>
    private Blocker? SealingBlocker(SimTime at) => at - finalizationTracker.LastProgressAt < StallTracker.Onset
        ? repairs.Attribute(seals.FindBlocker(at, backlog!.Blocker), sealingTracker!.LastProgressAt)
        : null;

    private Blocker? ExecutionBlocker(SimTime at) =>
        seals.FindExecutionBlocker(at, sealable.Value) is { } blocker
            ? repairs.Attribute(blocker, executionTracker!.LastProgressAt)
            : finalizationTracker.LatestBlocker;

    private void OnNewHeightExecuted(SimTime at)
    {
        executionTracker?.OnProgress(at, finality.View);
        ScheduleNextSample();
    }

    private bool IsWorking(int node, SimTime at) => nodes.Absence(node, at) is null
        && (directory.Spec.Nodes[node].Role is not Role.Execution || work.HasSealedResult(node));

    private void OnInfrequent(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.StepTaken && IsWorking(node, at)) repairs.Add(directory.Spec.Nodes[node].Name, at);
        if (notice is Notice.StepTaken or Notice.Mended or Notice.Sporked)
        {
            finalizationTracker.OnRepairStep();
            sealingTracker?.OnRepairStep();
            executionTracker?.OnRepairStep();
        }

        if (notice is Notice.Sporked spork) sealable.OnSpork(spork.FirstExecuted);
        directory.On(notice);
        Recorder.On(node, notice, at);
        nodes.On(node, notice, at);
        epochs.On(node, notice);
        BeaconKeys.On(node, notice, at);
        finality.On(node, notice, at);
        seals.On(node, notice, at);
        collections.On(node, notice, at);
        clusters?.On(node, notice, at);
        ScheduleNextSample();
    }

    private void OnNewHeightFinalized(Block block, SimTime at)
    {
        Height sealedBefore = work.SealedHeight;
        Recorder.Finalized(block, at);
        finality.OnFinalized(block);
        seals.OnFinalized(block, at);
        epochs.OnFinalized(block, at);
        if (block.State is KeyValueSnapshot state) BeaconKeys.OnFinalizedEpochs(state.Epochs, at);
        collections.OnFinalized(block, at);
        clusters?.FollowEpoch(at);
        backlog?.OnFinalized(Recorder.ExecutedHeight, at);
        finalizationTracker.OnProgress(at, finality.View);
        if (block.Payload is Payload.Main { Guarantees.Count: > 0 }) forwarding.OnIncluded(at, at);
        if (work.SealedHeight > sealedBefore) sealingTracker?.OnProgress(at, finality.View);
        ScheduleNextSample();
    }

    /// <summary>Takes the samples that fell due since the last event, while the state is still theirs.</summary>
    private void SampleUntil(SimTime now)
    {
        for (ScheduleNextSample(); nextSampleAt < now; ScheduleNextSample())
        {
            if (nextSampleAt == finalizationTracker.NextSampleAt) finalizationTracker.Sample(nextSampleAt);
            else if (nextSampleAt == collections.Due) SampleCollections(nextSampleAt);
            else if (nextSampleAt == clusters!.Due) clusters.Sample(nextSampleAt);
            else if (nextSampleAt == executionTracker!.NextSampleAt) executionTracker.Sample(nextSampleAt);
            else sealingTracker!.Sample(nextSampleAt);
        }
    }

    private void SampleCollections(SimTime at)
    {
        collections.Sample(at);
        Quorums!.Sample(at);
    }

    private void ScheduleNextSample() => nextSampleAt =
        SimTime.Min(SimTime.Min(finalizationTracker.NextSampleAt, collections.Due),
        clusters is null ? SimTime.Never
            : SimTime.Min(clusters.Due, SimTime.Min(executionTracker!.NextSampleAt, sealingTracker!.NextSampleAt)));
}

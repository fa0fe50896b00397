using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Oracles;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using Kind = FlowSim.Analysis.Measures.TimelineEventKind;

namespace FlowSim.Analysis.Causes;

/// <summary>Records a run's <see cref="RecordedTimeline"/>.</summary>
/// <remarks>It records each stage's height over time, turns rare notices into events, and derives further events from
/// the finalized blocks (epochs, membership, unusual seals) and from each node's lag. <see cref="CauseObserver"/> feeds
/// it, so that frequent notices are dispatched only once for both.</remarks>
internal sealed class TimelineRecorder
{
    /// <summary>A node trails the chain from flow-go's sync tolerance on, until its lag is half of that.</summary>
    public const long BehindBlocks = (long)StartRecorder.SyncTolerance, CaughtUpBlocks = BehindBlocks / 2;

    private readonly RecordedTimeline timeline = new();
    private readonly NodeDirectory directory;
    private readonly RunSpec spec;
    private readonly NodeProgress[] nodes;
    private readonly int[] executors;
    private Block? lastFinalized;
    private bool hasEmergencySeal, hasUnapprovedSeal, hasIncorrectSeal;

    /// <summary>No node can fall behind before this height is finalized.</summary>
    private long nextLagCheckHeight;

    public TimelineRecorder(NodeDirectory directory)
    {
        (this.directory, spec, nodes) = (directory, directory.Spec, new NodeProgress[directory.NodeCount]);
        executors = [.. Enumerable.Range(0, nodes.Length)
            .Where(node => spec.Pipeline is not null && spec.Nodes[node].Role is Role.Execution)];
        Array.Fill(nodes, new NodeProgress { Membership = Kind.Member });
        foreach (int node in executors) nodes[node].IsExecutionNode = true;
        UpdatePlannedMembers(epoch: 0, SimTime.Zero);
        timeline.Views.Add(SimTime.Zero, (long)directory.FirstView.Value);
        // With a user's leader rule the first leader stays unknown (-1), as an observer must not cause a call of that
        // rule.
        timeline.Leaders.Add(SimTime.Zero, directory.Leaders is null ? LeaderOf(directory.FirstView) : -1);
    }

    /// <summary>The greatest height that two nodes executed, as a seal needs two receipts.</summary>
    public long ExecutedHeight => timeline.Executed.LastValue;

    public bool HasFinalized(int node, Height height) => nodes[node].Finalized >= (long)height.Value;

    public ChangeGaps? ChangeGaps => spec.LiveChanges.Count > 0 ? ChangeGaps.CountIn(timeline) : null;

    public byte[] Pack(SimTime end)
    {
        timeline.EndedAt = end;
        return timeline.Pack();
    }

    /// <summary>The blocks by which a node's work trails the newest finalized block.</summary>
    public long LagOf(int node) => timeline.Finalized.LastValue - nodes[node].Height;

    public bool IsMember(int node) => nodes[node].Membership is Kind.Member;

    /// <summary>When a node first had an event; null if it had none.</summary>
    public SimTime? FindFirst(Kind kind, int node) =>
        timeline.Events.Where(entry => entry.Kind == kind && entry.Node == node).Min(entry => (SimTime?)entry.At);

    public bool HasSwitchover(SimTime at) =>
        timeline.Events.Exists(entry => entry.Kind is Kind.Switchover && entry.At == at);

    public void RecordMissingKey(int node, ulong epoch, KeyLack why, SimTime at) =>
        Add(at, Kind.Keyless, node, (long)epoch, new Height((ulong)why));

    /// <summary>Adds an event with a text, and returns the text's index.</summary>
    public int AddText(SimTime at, Kind kind, string text, Height block = default)
    {
        Add(at, kind, value: timeline.Texts.Count, block: block);
        timeline.Texts.Add(text);
        return timeline.Texts.Count - 1;
    }

    public void AppendText(int index, string more) => timeline.Texts[index] += more;

    public void RecordSealedCall(int text, SimTime at) => Add(at, Kind.CallSealed, value: text);

    /// <summary>Handles a transaction that is refused as its access node gave it an old reference block. The event is
    /// recorded once for each time that the node falls behind.</summary>
    public void RecordOldReference(int node, SimTime at)
    {
        if (nodes[node] is not { IsBehind: true, GaveOldReference: false }) return;
        nodes[node].GaveOldReference = true;
        Add(at, Kind.OldReference, node);
    }

    /// <summary>Handles the first entry into a view.</summary>
    public void OnViewEntered(View view, SimTime at)
    {
        timeline.Views.Add(at, (long)view.Value);
        timeline.Leaders.Add(at, LeaderOf(view));
    }

    /// <summary>Handles each node's finalization of a block.</summary>
    public void OnNodeFinalized(int node, Height height, SimTime at)
    {
        ref NodeProgress progress = ref nodes[node];
        bool mayChange = progress.IsBehind || (long)height.Value < progress.Finalized;
        progress.Finalized = (long)height.Value;
        if (mayChange) UpdateLagStatus(node, at);
    }

    /// <summary>Handles the first finalization of a height.</summary>
    public void Finalized(Block block, SimTime at)
    {
        timeline.Finalized.Add(at, (long)block.Height.Value);
        if (block.Payload is Payload.Main main && (long)main.LastSeal.Height.Value != timeline.Sealed.LastValue)
        {
            timeline.Sealed.Add(at, (long)main.LastSeal.Height.Value);
            hasEmergencySeal =
                hasEmergencySeal || TryAddFirstSeal(main, seal => seal.IsEmergency, Kind.EmergencySeal, at);
            // A network's usual unverified seals are no event of its story.
            if (!hasUnapprovedSeal && main.LastSeal.NeedsNoApprovals && spec.Pipeline!.UsualShareWithoutApprovals == 0)
                hasUnapprovedSeal = TryAddFirstSeal(main, seal => seal.NeedsNoApprovals, Kind.UnapprovedSeal, at);
            if (spec.Pipeline?.Deviations.Count > 0 && !hasIncorrectSeal)
                hasIncorrectSeal = TryAddFirstSeal(main, OriginalRules.IsIncorrect, Kind.IncorrectSeal, at);
        }

        if (block.State is not KeyValueSnapshot state) RecordPlannedEpochs(block, at);
        else if (!ReferenceEquals(state, lastFinalized?.State)) RecordStateChange(state, block.Height, at);
        lastFinalized = block;
        if (timeline.Finalized.LastValue < nextLagCheckHeight) return;
        nextLagCheckHeight = long.MaxValue;
        for (int node = 0; node < nodes.Length; node++) UpdateLagStatus(node, at);
    }

    public void Executed(int node, Height height, SimTime at)
    {
        long reached = nodes[node].Executed = (long)height.Value;
        nodes[node].MaxExecuted = Math.Max(nodes[node].MaxExecuted, reached);
        nodes[node].Process?.Add(at, reached);
        UpdateLagStatus(node, at);
        if (reached <= timeline.Executed.LastValue) return;
        // A height counts once a second node has executed it, unless there is only one.
        long highestOfOthers = executors.Length == 1 ? reached : 0;
        foreach (int executor in executors)
            highestOfOthers = Math.Max(highestOfOthers, executor == node ? 0 : nodes[executor].MaxExecuted);
        if (highestOfOthers > timeline.Executed.LastValue)
            timeline.Executed.Add(at, Math.Min(reached, highestOfOthers));
    }

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Published { Block.Height.Value: var height }:
                if ((long)height > timeline.Proposed.LastValue) timeline.Proposed.Add(at, (long)height);
                return;
            case Notice.ChunkFault:
                if (!nodes[node].HasReportedFault) Add(at, Kind.ChunkFault, node);
                nodes[node].HasReportedFault = true;
                return;
            case Notice.ProcedureNote note:
                AddText(at, Kind.ProcedureNote, note.Text, new Height((ulong)note.Rollout));
                return;
            case Notice.PausePlanned pause:
                Add(at, Kind.PausePlanned, node, RecordedTimeline.Encode(pause), new Height((ulong)pause.Rollout));
                return;
            case Notice.Runs runs:
                OnNodeFinalized(node, runs.Head, at);
                if (nodes[node].IsExecutionNode) timeline.Executions.Add(nodes[node].Process = new(node, runs.Image));
                break;
            case Notice.Bootstrapped { Head.Height: var head }:
                nodes[node].Executed = (long)head.Value;
                OnNodeFinalized(node, head, at);
                break;
            case Notice.Sporked spork:
                timeline.Executed.Add(at, (long)spork.FirstExecuted.Value - 1);
                foreach (int executor in executors) nodes[executor].MaxExecuted = timeline.Executed.LastValue;
                break;
        }

        if (EventOf(notice) is var (kind, value, block)) Add(at, kind, node, value, block);
    }

    /// <summary>The event that a notice becomes; null for none.</summary>
    private static (Kind Kind, long Value, Height Block)? EventOf(Notice notice) => notice switch
    {
        Notice.Started => (Kind.Started, 0, default),
        Notice.Stopped => (Kind.Stopped, 0, default),
        Notice.Ending { Cause: StopCause.Plan } => (Kind.Ending, 0, default),
        Notice.Runs runs => (Kind.Runs, runs.Image, default),
        Notice.Restored { Backup: not null } => (Kind.Restored, 0, default),
        Notice.Bootstrapped => (Kind.Bootstrapped, 0, default),
        Notice.NotInSnapshot => (Kind.NotInSnapshot, 0, default),
        Notice.BeaconKeyMissing => (Kind.BeaconKeyMissing, 0, default),
        Notice.StoppedAtBoundary stop => (Kind.StoppedAtBoundary, 0, stop.Boundary),
        Notice.OutsideVersionRange stop => (Kind.OutsideVersionRange, stop.IsTooNew ? 1 : 0, stop.Height),
        Notice.UnsupportedVersion stop => (Kind.UnsupportedVersion, (long)stop.Version, default),
        Notice.ChunkCrashed crash => (Kind.ChunkCrashed, 0, crash.Height),
        Notice.Diverged found => (Kind.Diverged, 0, found.Sealed.Height),
        Notice.ExecutionFork fork => (Kind.ExecutionFork, 0, fork.Seal.Height),
        // The value is 0 for a schema that is too new, and otherwise the broken image's number from 1.
        Notice.RefusedToStart start => (Kind.RefusedToStart, start.IsBroken ? start.Image + 1 : 0, default),
        Notice.IncidentNoticed => (Kind.IncidentNoticed, 0, default),
        Notice.Diagnosed found => (Kind.Diagnosed, (long)found.Cause, default),
        Notice.Mended repaired => (Kind.Mended, (long)repaired.What, default),
        Notice.OperatorReturned => (Kind.OperatorReturned, 0, default),
        Notice.CalledOff => (Kind.CalledOff, 0, default),
        Notice.Sporked spork => (Kind.Sporked, 0, spork.Root.Height),
        Notice.Skipped skipped => (Kind.Skipped, (long)skipped.Reason, default),
        Notice.WaveReviewed { GoesOn: false } wave => (Kind.WaveReviewed, wave.Wave, default),
        Notice.ConfigSet set => (Kind.ConfigSet, RecordedTimeline.Encode(set), new Height((ulong)set.Change)),
        Notice.Draining drain => (Kind.Draining, (long)drain.Step, drain.Boundary),
        Notice.ProcedureReached reached =>
            (Kind.ProcedureReached, (long)reached.Stage, new Height((ulong)reached.Rollout)),
        _ => null,
    };

    private int LeaderOf(View view) => directory.LeaderOf(view)?.Index ?? -1;

    private void Add(SimTime at, Kind kind, int node = 0, long value = 0, Height block = default) =>
        timeline.Events.Add(new TimelineEvent(at, kind, node, value, block.Value));

    private bool TryAddFirstSeal(Payload.Main payload, Func<Seal, bool> isWanted, Kind kind, SimTime at)
    {
        if (payload.Seals.FirstOrDefault(isWanted) is not { } seal) return false;
        Add(at, kind, block: seal.Height);
        return true;
    }

    /// <summary>Records an event if a node has fallen behind the network's finalized height, or caught up with
    /// it.</summary>
    private void UpdateLagStatus(int node, SimTime at)
    {
        ref NodeProgress progress = ref nodes[node];
        long height = progress.Height;
        long lag = timeline.Finalized.LastValue - height;
        if (progress.IsBehind ? lag <= CaughtUpBlocks : lag >= BehindBlocks)
        {
            (progress.IsBehind, progress.GaveOldReference) = (!progress.IsBehind, false);
            Add(at, progress.IsBehind ? Kind.FellBehind : Kind.CaughtUp, node);
        }

        if (!progress.IsBehind) nextLagCheckHeight = Math.Min(nextLagCheckHeight, height + BehindBlocks);
    }

    /// <summary>In a run without a protocol state, records the switchovers that the plan puts between the last
    /// finalized block and this one.</summary>
    private void RecordPlannedEpochs(Block block, SimTime at)
    {
        for (int epoch = 1; epoch < spec.Epochs.Count && spec.Epochs[epoch].FirstView <= block.View; epoch++)
        {
            if (spec.Epochs[epoch].FirstView <= (lastFinalized ?? directory.Root).View) continue;
            Add(at, Kind.Epoch, value: epoch);
            Add(at, Kind.Switchover, value: epoch, block: block.Height);
            UpdatePlannedMembers(epoch, at);
        }
    }

    private void RecordStateChange(KeyValueSnapshot after, Height height, SimTime at)
    {
        var before = lastFinalized?.State as KeyValueSnapshot;
        long epoch = (long)after.EpochCounter;
        if (after.EpochCounter != (before?.EpochCounter ?? 0)) Add(at, Kind.Epoch, value: epoch);
        if (after.EpochCounter != before?.EpochCounter || after.Epochs.Phase != before.Epochs.Phase)
            Add(at, Kind.Phase, value: (long)after.Epochs.Phase);
        if (before is null) return;
        if (after.Epochs.Current.Id != before.Epochs.Current.Id) UpdateMembers(after.Epochs.Current, at);
        foreach (EpochChange change in EpochChanges.Between(before.Epochs, after.Epochs))
        {
            if (change is EpochChange.Transition) Add(at, Kind.Switchover, value: epoch, block: height);
            if (change is EpochChange.SetupPhaseStarted) Add(at, Kind.EpochSetUp, value: epoch + 1, block: height);
            if (change is EpochChange.CommittedPhaseStarted)
                Add(at, Kind.EpochCommitted, value: epoch + 1, block: height);
        }

        if (before.Version != after.Version) Add(at, Kind.ProtocolVersion, value: (long)after.Version, block: height);
    }

    private void UpdatePlannedMembers(int epoch, SimTime at) =>
        UpdateMembers(node => spec.Nodes[node.Index].FirstEpoch <= epoch
            && epoch <= spec.Nodes[node.Index].LastEpoch, at);

    private void UpdateMembers(EpochEntry epoch, SimTime at) =>
        UpdateMembers(node => epoch.HasMember(node) && !epoch.HasEjected(node), at);

    private void UpdateMembers(Func<NodeId, bool> isMember, SimTime at)
    {
        for (int node = 0; node < nodes.Length; node++)
        {
            bool isMemberNow = isMember(directory.IdentityOf(new NodeId(node)));
            if (isMemberNow == IsMember(node)) continue;
            Kind nonMember = at == SimTime.Zero ? Kind.NotYetMember : Kind.NoLongerMember;
            nodes[node].Membership = isMemberNow ? Kind.Member : nonMember;
            Add(at, nodes[node].Membership, node);
        }
    }

    private record struct NodeProgress(long Finalized, long Executed, long MaxExecuted, bool IsExecutionNode,
        bool IsBehind,
        bool HasReportedFault, Kind Membership)
    {
        /// <summary>The heights of an execution node's current process; null without an upgrade.</summary>
        public ExecutedHeights? Process { get; set; }

        public bool GaveOldReference { get; set; }

        public readonly long Height => IsExecutionNode ? Math.Min(Finalized, Executed) : Finalized;
    }
}

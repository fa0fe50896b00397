using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Oracles;

/// <summary>
/// Checks epoch switchovers and extensions. An extension is due at the first block within the safety threshold of the
/// epoch's end; after failed views, that block may lie past the threshold view.
/// </summary>
internal sealed class EpochsFollowEachOther(CheckedNodes checkedNodes) : FinalizedStates(
    "Only a committed epoch can start, and epoch fallback mode extends an epoch before its views run out.",
    checkedNodes)
{
    private View finalViewChangedAt = checkedNodes.Root.View;

    protected override void Judge(in TraceEvent entry, in StateStep step)
    {
        EpochEntry before = step.Before.Epochs.Current;
        EpochEntry after = step.After.Epochs.Current;
        if (step.IsSwitchover) JudgeSwitchover(entry, step, before, after);
        else if (after.FinalView != before.FinalView) JudgeExtension(entry, step, before, after);
        if (step.After.Epochs.Next is { Commit: not null } next && !next.FirstView.Follows(after.FinalView))
            throw Violation(entry, step.View, $"epoch {next.Counter} is set to start at view {next.FirstView}",
                $"epoch {after.Counter} ends with view {after.FinalView}");
        if (after.FinalView != before.FinalView) finalViewChangedAt = step.View;
    }

    private void JudgeSwitchover(in TraceEvent entry, in StateStep step, EpochEntry before, EpochEntry after)
    {
        if (!after.FirstView.Follows(before.FinalView) || after.Counter != before.Counter + 1)
            throw Violation(entry, step.View, $"epoch {after.Counter} begins with view {after.FirstView}",
                $"epoch {before.Counter} ends with view {before.FinalView}");
        if (step.Before.Epochs.Next?.Commit is null)
            throw Violation(entry, step.View, $"epoch {after.Counter} begins", "it was not committed before");
        if (step.View <= before.FinalView)
            throw Violation(entry, step.View, $"epoch {after.Counter} begins",
                $"epoch {before.Counter} lasts until view {before.FinalView}");
    }

    private void JudgeExtension(in TraceEvent entry, in StateStep step, EpochEntry before, EpochEntry after)
    {
        ulong threshold = step.Before.FinalizationSafetyThreshold;
        ulong finalView = before.FinalView.Value;
        string what = $"epoch {before.Counter} is extended from view {finalView} to {after.FinalView}";
        if (after.FinalView.Value != finalView + step.Before.EpochExtensionViewCount)
            throw Violation(entry, step.View, what, $"an extension has {step.Before.EpochExtensionViewCount} views");
        if (step.View.Value + threshold < finalView)
            throw Violation(entry, step.View, what, $"its end is more than {threshold} views away");
        if (step.Before.Epochs.Next?.Commit is not null)
            throw Violation(entry, step.View, what, "the next epoch is committed");
        View parent = step.Parent.View;
        if (parent > finalViewChangedAt && parent.Value + threshold >= finalView)
            throw Violation(entry, step.View, what, $"the parent (view {parent}) should have triggered it");
    }
}

/// <summary>Checks that each epoch ends close to its target end time.</summary>
/// <remarks>
/// <para>Preconditions: no fault, Byzantine node or twin; flow-go's defaults; at least four equal members; delays and
/// jitter that are short relative to a view; a target view time well inside the limits; an epoch long enough to settle.
/// Otherwise this is a metric: across distant regions flow-go's default gains keep the controller oscillating, and a
/// scenario expectation, not an oracle, checks the mean view time.</para>
/// <para>An epoch ends when the first node incorporates a block of the next.</para>
/// </remarks>
internal sealed class EpochEndsOnTime(CheckedNodes checkedNodes, Stabilization stabilization) : Oracle(
    "Without faults, and if the controller's limits allow it, an epoch ends within 1 s of its target end time.",
    checkedNodes)
{
    private const ulong MinViews = 200;
    private const int MinMembers = 4;
    private static readonly SimDuration ShortDelay = SimDuration.FromMilliseconds(40);
    private static readonly SimDuration Margin = SimDuration.FromMilliseconds(50);

    private readonly bool isUndisturbed = IsUndisturbed(checkedNodes, stabilization);
    private int epochsEnded;
    private SimTime previousEnd;

    public override IReadOnlyList<Type> ObservedNotices { get; } = [typeof(Notice.Incorporated)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        if (!isUndisturbed || stabilization.HasAnyNodeLeft) return;
        View view = ((Notice.Incorporated)entry.Notice).Block.View;
        CommittedEpoch ending = CheckedNodes.Epochs.All[epochsEnded];
        EpochTiming current = ending.Timing;
        if (view <= current.FinalView || epochsEnded + 1 == CheckedNodes.Epochs.All.Count) return;
        epochsEnded++;
        double endSeconds = entry.At.TotalSeconds;
        bool isSteerable = IsSteerable(current);
        previousEnd = entry.At;
        if (ending.Committee.Size >= MinMembers && isSteerable && double.Abs(endSeconds - current.TargetEnd) > 1)
            throw Violation(entry, view, $"the epoch before it ends at {entry.At.Nanoseconds} ns",
                $"its target is {current.TargetEnd} s");
    }

    private static bool IsUndisturbed(CheckedNodes checkedNodes, Stabilization stabilization)
    {
        RunSpec spec = checkedNodes.Spec;
        if (spec.LinkFaults.Count + spec.NodeFaults.Count + spec.Liars.Count > 0) return false;
        if (!spec.HasOneSetting || spec.Parameters.CruiseControl != CruiseControlConfig.Default) return false;
        if (stabilization.LongestDelay > ShortDelay || spec.Parameters.Rules is { HasUserRule: true }) return false;
        foreach (NodeSpec node in spec.Nodes)
        {
            if (node.TwinOf is not null || !node.HasBeaconKey || node.Weight != spec.Nodes[0].Weight) return false;
            if (spec.Protocol is not null && (node.FirstEpoch > 0 || node.LastEpoch < int.MaxValue)) return false;
        }

        bool hasGovernance = spec.Protocol?.Governance.Count > 0;
        return !hasGovernance;
    }

    /// <summary>Whether the controller could meet the schedule of the epoch that has just ended.</summary>
    private bool IsSteerable(EpochTiming timing)
    {
        long previousTargetEnd = epochsEnded == 1 ? 0 : CheckedNodes.Epochs.All[epochsEnded - 2].Timing.TargetEnd;
        // Uses the actual time left: the network may still be off schedule from an earlier epoch.
        var neededViewTime = new SimDuration(timing.DurationRemaining(previousEnd).Nanoseconds / (long)timing.Views);
        CruiseControlConfig config = CheckedNodes.Spec.Parameters.CruiseControl;
        return timing.Views >= MinViews
            && neededViewTime > config.MinViewDuration + Margin + stabilization.LongestDelay
                + stabilization.LongestDelay
            && neededViewTime < config.MaxViewDuration - Margin
            && timing.TargetEnd - previousTargetEnd == (long)timing.TargetDurationSeconds;
    }
}

/// <summary>
/// Checks that every block lies within an epoch. With on-chain epochs, that must be the epoch in the block's own
/// protocol state. The last block's QC may move nodes to a view beyond the last epoch; that view has no leader.
/// </summary>
internal sealed class BlocksWithinEpochs(CheckedNodes checkedNodes) : Oracle(
    "Epochs follow each other without gap or overlap, and every block lies within one.", checkedNodes)
{
    private readonly View firstView = checkedNodes.Spec.Epochs[0].FirstView;
    private bool hasCheckedEpochs;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Started), typeof(Notice.Built), typeof(Notice.Incorporated)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Built { Block: var block }:
                Judge(entry, block);
                break;
            case Notice.Incorporated { Block: var block }:
                Judge(entry, block);
                break;
            default:
                if (!hasCheckedEpochs) JudgeEpochs(entry);
                break;
        }
    }

    private void Judge(in TraceEvent entry, Block block)
    {
        View view = block.View;
        View finalView = CheckedNodes.Epochs.Newest.Timing.FinalView;
        if (view < firstView || view > finalView)
            throw Violation(entry, view, "there is a block", $"the epochs cover views {firstView} to {finalView}");
        if (block.State is KeyValueSnapshot { Epochs.Current: var epochEntry })
            JudgeWithinOwnEpoch(entry, view, epochEntry);
    }

    private void JudgeWithinOwnEpoch(in TraceEvent entry, View view, EpochEntry epochEntry)
    {
        if (view < epochEntry.FirstView || view > epochEntry.FinalView)
            throw Violation(entry, view, "there is a block",
                $"the epoch in its own state covers views {epochEntry.FirstView} to {epochEntry.FinalView}");
    }

    private void JudgeEpochs(in TraceEvent entry)
    {
        hasCheckedEpochs = true;
        EpochTiming[] epochs = [.. CheckedNodes.Epochs.All.Select(epoch => epoch.Timing)];
        for (int i = 0; i < epochs.Length; i++)
        {
            if (epochs[i].FinalView < epochs[i].FirstView
                || (i > 0 && !epochs[i].FirstView.Follows(epochs[i - 1].FinalView)))
                throw Violation(entry, epochs[i].FirstView, "an epoch begins",
                    $"it ends at {epochs[i].FinalView}, and the one before at {epochs[int.Max(i, 1) - 1].FinalView}");
        }
    }
}

/// <summary>
/// Checks how epoch fallback mode starts and ends. It may start if the epoch ends within the safety threshold without a
/// committed successor, or if an epoch service event is sealed. Ejections may change a committed epoch's members, but
/// not its setup and commit events.
/// </summary>
internal sealed class FallbackEndsByRecovery(CheckedNodes checkedNodes) : FinalizedStates(
    "Epoch fallback mode starts only on a missed deadline or an invalid event, and ends only by a recovery.",
    checkedNodes)
{
    protected override void Judge(in TraceEvent entry, in StateStep step)
    {
        if (!step.IsChange) return;
        (EpochState before, EpochState after) = (step.Before.Epochs, step.After.Epochs);
        if (before.IsFallback && !after.IsFallback && !step.SealsRecovery())
            throw Violation(entry, step.View, "EFM ends", "the block seals no recovery of the next epoch");
        if (!before.IsFallback && after.IsFallback && !MayEnterFallback(step))
            throw Violation(entry, step.View, "EFM starts",
                $"epoch {before.Current.Counter} lasts until view {before.Current.FinalView} and all events are valid");
        if (before.Next is not { Commit: not null } committed) return;
        EpochEntry? kept = step.IsSwitchover ? after.Current : after.Next;
        if (kept?.Setup.Key != committed.Setup.Key || kept.Commit?.Key != committed.Commit.Key)
            throw Violation(entry, step.View, $"epoch {committed.Counter} is dropped or replaced", "it was committed");
    }

    private static bool MayEnterFallback(in StateStep step)
    {
        EpochState before = step.Before.Epochs;
        bool isNearEnd = step.View.Value + step.Before.FinalizationSafetyThreshold >= before.Current.FinalView.Value;
        if (before.Next?.Commit is null && isNearEnd) return true;
        foreach (ServiceEvent sealedEvent in step.SealedEvents())
        {
            if (sealedEvent is ServiceEvent.EpochSetup or ServiceEvent.EpochCommit or ServiceEvent.EpochRecover)
                return true;
        }

        return false;
    }
}

/// <summary>
/// Checks notifications of protocol state changes. The first block after a root or a restored disk is not checked.
/// </summary>
internal sealed class NodesHearAtFinality(CheckedNodes checkedNodes) : Oracle(
    "A node is notified of each protocol state change exactly once, when it finalizes the block.", checkedNodes)
{
    private readonly Block?[] finalized = new Block?[checkedNodes.NodeCount];

    /// <summary>Whether a node's last finalized block changed the state, unreported so far; null if unknown.</summary>
    private readonly bool?[] awaitsNotification = new bool?[checkedNodes.NodeCount];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Finalized), typeof(Notice.StateChanged), typeof(Notice.Bootstrapped), typeof(Notice.Restored),
        typeof(Notice.EnteredView),
    ];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Bootstrapped { Head: var head }:
                (finalized[node], awaitsNotification[node]) = (head, false);
                break;
            case Notice.Restored:
                (finalized[node], awaitsNotification[node]) = (null, null);
                break;
            case Notice.StateChanged { Block: var block }:
                if (awaitsNotification[node] == false || finalized[node]?.Id != block.Id)
                    throw Violation(entry, block.View, "it is notified of a protocol state change in the block",
                        finalized[node]?.Id == block.Id ? "there was none, or it was already notified"
                            : $"its finalized view is {finalized[node]?.View}");
                awaitsNotification[node] = false;
                break;
            case Notice.Finalized { Block: var block }:
                EnsureNotified(entry);
                awaitsNotification[node] = finalized[node] is { State: { } before }
                    ? !ReferenceEquals(before, block.State) && before.Id != block.State?.Id
                    : null;
                finalized[node] = block;
                break;
            case Notice.EnteredView:
                EnsureNotified(entry);
                break;
        }
    }

    private void EnsureNotified(in TraceEvent entry)
    {
        if (awaitsNotification[entry.Node.Index] == true && finalized[entry.Node.Index] is { } block)
            throw Violation(entry, block.View, "it was not notified of the block's protocol state change",
                "it finalized the block");
    }
}

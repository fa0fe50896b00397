using FlowSim.HotStuff;
using FlowSim.ProtocolState;

namespace FlowSim.Oracles;

/// <summary>
/// Checks that the block time controller's output is clamped. Schedule drift and oscillation are metrics, not
/// invariants: a small committee runs ahead if blocks are observed at construction, as in an earlier flow-go, and
/// flow-go's default gains oscillate across distant regions.
/// </summary>
internal sealed class ControllerStaysInLimits(CheckedNodes checkedNodes) : Oracle(
    "The cruise controller's target is its output, clamped to the configured limits.", checkedNodes)
{
    public override IReadOnlyList<Type> ObservedNotices { get; } = [typeof(Notice.ControllerUpdated)];

    public override void On(in TraceEvent entry)
    {
        ControllerObservation observation = ((Notice.ControllerUpdated)entry.Notice).Observation;
        CruiseControlConfig config = CheckedNodes.ParametersOf(entry.Node).CruiseControl;
        SimDuration expectedTarget = SimDuration.Min(
            SimDuration.Max(observation.Unconstrained, config.MinViewDuration), config.MaxViewDuration);
        if (observation.Target != expectedTarget)
            throw Violation(entry, observation.View, $"the controller's target is {observation.Target.Nanoseconds} ns",
                $"clamping {observation.Unconstrained.Nanoseconds} ns gives {expectedTarget.Nanoseconds} ns");
        if (!double.IsFinite(observation.OutputSeconds))
            throw Violation(entry, observation.View, "the controller has an output", "it is not a number");
    }
}

/// <summary>
/// Checks that the block time controller observes each view at most once. A jump over several views is one observation,
/// so two consecutive timeouts are one error to correct. Whether the correction oscillates is a metric, not an
/// invariant.
/// </summary>
internal sealed class ControllerObservesOnce(CheckedNodes checkedNodes) : Oracle(
    "The cruise controller observes strictly increasing views.", checkedNodes)
{
    private readonly View[] lastObserved = new View[checkedNodes.NodeCount];
    private readonly View[] nextToObserve = new View[checkedNodes.NodeCount];
    private readonly View[] observedAtConstruction = new View[checkedNodes.NodeCount];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.ControllerUpdated), typeof(Notice.Incorporated), typeof(Notice.Built), typeof(Notice.Started),
    ];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Incorporated { Block: var block }:
                // A block that the controller observed when it was built must not be observed again.
                nextToObserve[node] = block.View == observedAtConstruction[node] ? default : block.View;
                break;
            case Notice.Built { Block: var block } when CheckedNodes.ParametersOf(entry.Node).CruiseControl.OwnBlock
                == OwnBlockObservation.AtConstruction:
                nextToObserve[node] = block.View;
                observedAtConstruction[node] = block.View;
                break;
            case Notice.Started:
                lastObserved[node] = default;
                observedAtConstruction[node] = default;
                break;
            case Notice.ControllerUpdated { Observation: var observation }:
                Judge(entry, observation.View, observation.At);
                lastObserved[node] = observation.View;
                break;
        }
    }

    private void Judge(in TraceEvent entry, View view, SimTime at)
    {
        int node = entry.Node.Index;
        if (view <= lastObserved[node])
            throw Violation(entry, view, "the controller observes it", $"it has observed view {lastObserved[node]}");
        if (view != nextToObserve[node])
            throw Violation(entry, view, "the controller observes it",
                $"the block just incorporated is for view {nextToObserve[node]}");
        if (at != entry.At && CheckedNodes.IsPunctual(entry.Node))
            throw Violation(entry, view, $"the controller observes it at {at.Nanoseconds} ns",
                $"the block arrived at {entry.At.Nanoseconds} ns");
    }
}

/// <summary>
/// Checks the block time controller's error against the epoch schedule. The controller learns of an epoch extension
/// just after its node does, so the schedules of the node's last few protocol states are accepted too. Nodes restored
/// from an old disk are not checked.
/// </summary>
internal sealed class ControllersAimAtPlans(CheckedNodes checkedNodes) : Oracle(
    "The controller error is the planned duration of the epoch's remaining views minus the time left.", checkedNodes)
{
    private const int KeptStates = 4;
    private const double ToleranceSeconds = 1e-6;

    private readonly Queue<EpochState>?[] recentStates = new Queue<EpochState>?[checkedNodes.NodeCount];
    private readonly bool[] isExempt = new bool[checkedNodes.NodeCount];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.StateChanged), typeof(Notice.Bootstrapped), typeof(Notice.Restored),
        typeof(Notice.ControllerUpdated),
    ];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Restored:
                isExempt[node] = true;
                break;
            case Notice.Bootstrapped { Head.State: KeyValueSnapshot state }:
                Remember(node, state);
                break;
            case Notice.StateChanged { Before: KeyValueSnapshot before, After: KeyValueSnapshot after }:
                if (recentStates[node] is null) Remember(node, before);
                Remember(node, after);
                break;
            case Notice.ControllerUpdated { Observation: var observation } when !isExempt[node]
                && recentStates[node] is { } states:
                Judge(entry, observation, states);
                break;
        }
    }

    private void Remember(int node, KeyValueSnapshot state)
    {
        Queue<EpochState> states = recentStates[node] ??= new Queue<EpochState>();
        states.Enqueue(state.Epochs);
        if (states.Count > KeptStates) states.Dequeue();
    }

    private void Judge(in TraceEvent entry, ControllerObservation observation, Queue<EpochState> states)
    {
        EpochTiming? plan = null;
        foreach (EpochState state in states)
        {
            foreach (EpochEntry? epoch in (ReadOnlySpan<EpochEntry?>)[state.Previous, state.Current, state.Next])
            {
                if (epoch is null || observation.View < epoch.FirstView || observation.View > epoch.FinalView) continue;
                plan = epoch.Timing;
                if (double.Abs(ErrorUnder(epoch.Timing, observation) - observation.ErrorSeconds) < ToleranceSeconds)
                    return;
            }
        }

        if (plan is { } schedule)
            throw Violation(entry, observation.View,
                FormattableString.Invariant($"the controller is {observation.ErrorSeconds} s late"),
                FormattableString.Invariant($"by the epoch schedule it is {ErrorUnder(schedule, observation)} s late"));
    }

    private static double ErrorUnder(EpochTiming plan, ControllerObservation observation)
    {
        ulong viewsLeft = plan.FinalView.Value + 1 - observation.View.Value;
        return viewsLeft * (double)plan.TargetDurationSeconds / plan.Views
            - (plan.TargetEnd - observation.At.TotalSeconds);
    }
}

/// <summary>
/// Checks the target end times after an epoch extension. flow-go computes them in floating point and truncates to
/// seconds, so they may be 1 s below the exact value (state/protocol/inmem/epoch.go; mutator_test.go).
/// </summary>
internal sealed class TargetsFollowViews(CheckedNodes checkedNodes) : FinalizedStates(
    "An extension moves the target end time by its views, and the next epoch is scheduled from the new end.",
    checkedNodes)
{
    /// <summary>Whether a governance recovery leaves the schedule of later epochs unchanged.</summary>
    private readonly bool keepsSchedule = checkedNodes.Spec.Protocol?.Governance.Any(
        act => act.Call is ContractCall.Recover { KeepsSchedule: true }) == true;

    /// <summary>
    /// The counter and target end of the epoch from which the schedule counts: the run's first, or a spork's.
    /// </summary>
    private (ulong Counter, ulong End) origin = (0, checkedNodes.Spec.Epochs[0].TargetEndTimeSeconds);

    protected override void Judge(in TraceEvent entry, in StateStep step)
    {
        if (step.Parent.IsSporkRoot())
            origin = (step.Before.EpochCounter, step.Before.Epochs.Current.Setup.TargetEndTimeSeconds);
        if (!step.IsChange) return;
        EpochEntry current = step.After.Epochs.Current;
        EpochTiming timing = current.Timing;
        ServiceEvent.EpochSetup setup = current.Setup;
        ulong plannedViews = setup.Views.FinalView.Value - setup.Views.FirstView.Value + 1;
        ulong addedViews = current.FinalView.Value - setup.Views.FinalView.Value;
        ulong exactSeconds = addedViews * setup.TargetDurationSeconds / plannedViews;
        JudgeGrowth(entry, step, "end", unchecked(timing.TargetEndTimeSeconds - setup.TargetEndTimeSeconds),
            exactSeconds);
        JudgeGrowth(entry, step, "length", timing.TargetDurationSeconds - setup.TargetDurationSeconds, exactSeconds);
        if (step.After.Epochs.Next is not { Commit: not null, Setup: var next }) return;
        if (next.TargetEndTimeSeconds == unchecked(timing.TargetEndTimeSeconds + next.TargetDurationSeconds)) return;
        if (keepsSchedule && next.TargetEndTimeSeconds == OriginallyScheduledEnd(next)) return;
        throw Violation(entry, step.View, $"epoch {next.Counter} is scheduled to end at {next.TargetEndTimeSeconds} s",
            $"it lasts {next.TargetDurationSeconds} s, and the one before ends at {timing.TargetEndTimeSeconds} s");
    }

    /// <summary>An epoch's target end time on the original schedule, which ignores extensions.</summary>
    private ulong OriginallyScheduledEnd(ServiceEvent.EpochSetup epoch) =>
        unchecked(origin.End + (epoch.Counter - origin.Counter) * epoch.TargetDurationSeconds);

    private void JudgeGrowth(in TraceEvent entry, in StateStep step, string what, ulong addedSeconds,
        ulong exactSeconds)
    {
        if (addedSeconds != exactSeconds && addedSeconds + 1 != exactSeconds)
            throw Violation(entry, step.View,
                $"the planned {what} of epoch {step.After.EpochCounter} is {addedSeconds} s later",
                $"its added views take {exactSeconds} s");
    }
}

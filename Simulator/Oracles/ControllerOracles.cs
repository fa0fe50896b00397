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
        ControllerObservation seen = ((Notice.ControllerUpdated)entry.Notice).Observation;
        CruiseControlConfig config = CheckedNodes.ParametersOf(entry.Node).CruiseControl;
        SimDuration due = SimDuration.Min(
            SimDuration.Max(seen.Unconstrained, config.MinViewDuration), config.MaxViewDuration);
        if (seen.Target != due)
            throw Broken(entry, seen.View, $"the controller's target is {seen.Target.Nanoseconds} ns",
                $"clamping {seen.Unconstrained.Nanoseconds} ns gives {due.Nanoseconds} ns");
        if (!double.IsFinite(seen.OutputSeconds))
            throw Broken(entry, seen.View, "the controller has an output", "it is not a number");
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
    private readonly View[] observed = new View[checkedNodes.Nodes];
    private readonly View[] taken = new View[checkedNodes.Nodes];
    private readonly View[] built = new View[checkedNodes.Nodes];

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
                taken[node] = block.View == built[node] ? default : block.View;
                break;
            case Notice.Built { Block: var block } when CheckedNodes.ParametersOf(entry.Node).CruiseControl.OwnBlock
                == OwnBlockObservation.AtConstruction:
                taken[node] = block.View;
                built[node] = block.View;
                break;
            case Notice.Started:
                observed[node] = default;
                built[node] = default;
                break;
            case Notice.ControllerUpdated { Observation: var seen }:
                Judge(entry, seen.View, seen.At);
                observed[node] = seen.View;
                break;
        }
    }

    private void Judge(in TraceEvent entry, View view, SimTime at)
    {
        int node = entry.Node.Index;
        if (view <= observed[node])
            throw Broken(entry, view, "the controller observes it", $"it has observed view {observed[node]}");
        if (view != taken[node])
            throw Broken(entry, view, "the controller observes it",
                $"the block just incorporated is for view {taken[node]}");
        if (at != entry.At && CheckedNodes.IsPunctual(entry.Node))
            throw Broken(entry, view, $"the controller observes it at {at.Nanoseconds} ns",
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
    private const int Kept = 4;
    private const double Rounding = 1e-6;

    private readonly Queue<EpochState>?[] known = new Queue<EpochState>?[checkedNodes.Nodes];
    private readonly bool[] isExempt = new bool[checkedNodes.Nodes];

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
                Keep(node, state);
                break;
            case Notice.StateChanged { Before: KeyValueSnapshot before, After: KeyValueSnapshot after }:
                if (known[node] is null) Keep(node, before);
                Keep(node, after);
                break;
            case Notice.ControllerUpdated { Observation: var seen } when !isExempt[node] && known[node] is { } states:
                Judge(entry, seen, states);
                break;
        }
    }

    private void Keep(int node, KeyValueSnapshot state)
    {
        Queue<EpochState> states = known[node] ??= new Queue<EpochState>();
        states.Enqueue(state.Epochs);
        if (states.Count > Kept) states.Dequeue();
    }

    private void Judge(in TraceEvent entry, ControllerObservation seen, Queue<EpochState> states)
    {
        EpochTiming? plan = null;
        foreach (EpochState state in states)
        {
            foreach (EpochEntry? epoch in (ReadOnlySpan<EpochEntry?>)[state.Previous, state.Current, state.Next])
            {
                if (epoch is null || seen.View < epoch.FirstView || seen.View > epoch.FinalView) continue;
                plan = epoch.Timing;
                if (double.Abs(ErrorBy(epoch.Timing, seen) - seen.ErrorSeconds) < Rounding) return;
            }
        }

        if (plan is { } missed)
            throw Broken(entry, seen.View, FormattableString.Invariant($"the controller is {seen.ErrorSeconds} s late"),
                FormattableString.Invariant($"by the epoch schedule it is {ErrorBy(missed, seen)} s late"));
    }

    private static double ErrorBy(EpochTiming plan, ControllerObservation seen)
    {
        ulong left = plan.FinalView.Value + 1 - seen.View.Value;
        return left * (double)plan.TargetDurationSeconds / plan.Views
            - (plan.TargetEnd - seen.At.TotalSeconds);
    }
}

/// <summary>
/// Checks the target end times after an epoch extension. flow-go computes them in floating point and truncates to
/// seconds, so they may be 1 s below the exact value (state/protocol/inmem/epoch.go; mutator_test.go).
/// </summary>
internal sealed class TargetsFollowViews(CheckedNodes cast) : FinalizedStates(
    "An extension moves the target end time by its views, and the next epoch is scheduled from the new end.", cast)
{
    /// <summary>Whether a governance recovery leaves the schedule of later epochs unchanged.</summary>
    private readonly bool keepsSchedule = cast.Spec.Protocol?.Governance.Any(
        act => act.Call is ContractCall.Recover { KeepsSchedule: true }) == true;

    /// <summary>
    /// The counter and target end of the epoch from which the schedule counts: the run's first, or a spork's.
    /// </summary>
    private (ulong Counter, ulong End) origin = (0, cast.Spec.Epochs[0].TargetEndTimeSeconds);

    protected override void Judge(in TraceEvent entry, in StateStep step)
    {
        if (step.Parent.IsSporkRoot())
            origin = (step.Before.EpochCounter, step.Before.Epochs.Current.Setup.TargetEndTimeSeconds);
        if (!step.IsChange) return;
        EpochEntry current = step.After.Epochs.Current;
        EpochTiming timing = current.Timing;
        ServiceEvent.EpochSetup setup = current.Setup;
        ulong planned = setup.Views.FinalView.Value - setup.Views.FirstView.Value + 1;
        ulong added = current.FinalView.Value - setup.Views.FinalView.Value;
        ulong exact = added * setup.TargetDurationSeconds / planned;
        JudgeGrowth(entry, step, "end", unchecked(timing.TargetEndTimeSeconds - setup.TargetEndTimeSeconds), exact);
        JudgeGrowth(entry, step, "length", timing.TargetDurationSeconds - setup.TargetDurationSeconds, exact);
        if (step.After.Epochs.Next is not { Commit: not null, Setup: var next }) return;
        if (next.TargetEndTimeSeconds == unchecked(timing.TargetEndTimeSeconds + next.TargetDurationSeconds)) return;
        if (keepsSchedule && next.TargetEndTimeSeconds == Scheduled(next)) return;
        throw Broken(entry, step.View, $"epoch {next.Counter} is scheduled to end at {next.TargetEndTimeSeconds} s",
            $"it lasts {next.TargetDurationSeconds} s, and the one before ends at {timing.TargetEndTimeSeconds} s");
    }

    /// <summary>An epoch's target end time on the original schedule, which ignores extensions.</summary>
    private ulong Scheduled(ServiceEvent.EpochSetup epoch) =>
        unchecked(origin.End + (epoch.Counter - origin.Counter) * epoch.TargetDurationSeconds);

    private void JudgeGrowth(in TraceEvent entry, in StateStep step, string what, ulong grown, ulong exact)
    {
        if (grown != exact && grown + 1 != exact)
            throw Broken(entry, step.View, $"the planned {what} of epoch {step.After.EpochCounter} is {grown} s later",
                $"its added views take {exact} s");
    }
}

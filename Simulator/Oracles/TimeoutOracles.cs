using FlowSim.HotStuff;

namespace FlowSim.Oracles;

/// <summary>
/// Checks that nodes time out when their timer expires, or earlier on a partial TC. So a failed view lasts at least the
/// timeout of the first node that times out. A successful view's duration (between its processing time and the
/// controller's maximum) is not checked per node, as a node may enter late and leave at once; <c>PublicationTimes</c>
/// checks the leaders instead. A node that is ever paused or has a clock offset may be late. A node does not time out
/// if it is outside the view's committee or does not know its epoch. If it learns the epoch after the timer expired, it
/// times out within one rebroadcast interval.
/// </summary>
internal sealed class TimeoutsAreDue : Oracle
{
    private readonly SimTime[] timeoutAt;
    private readonly View[] partialTcView;
    private readonly bool[] hasTimedOut;

    public TimeoutsAreDue(CheckedNodes checkedNodes)
        : base(
    "A node times out when its view timer expires, or earlier if more than a third of the weight has.", checkedNodes)
    {
        timeoutAt = new SimTime[checkedNodes.NodeCount];
        partialTcView = new View[checkedNodes.NodeCount];
        hasTimedOut = new bool[checkedNodes.NodeCount];
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Started), typeof(Notice.Bootstrapped), typeof(Notice.EnteredView),
        typeof(Notice.PartialTcAssembled), typeof(Notice.TimedOut), typeof(Notice.Runs),
        typeof(Notice.ParametersAgreed),
    ];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Started or Notice.Bootstrapped or Notice.Runs or Notice.ParametersAgreed:
                StartTimer(node, entry.At
                    + new TimeoutController(CheckedNodes.ParametersOf(entry.Node).Pacemaker).Timeout);
                break;
            case Notice.EnteredView entered:
                EnsureNotLate(entry, entered.From);
                StartTimer(node, entry.At + entered.Timeout);
                break;
            case Notice.PartialTcAssembled partial:
                partialTcView[node] = partial.View;
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                if (entry.At < timeoutAt[node] && partialTcView[node] != timeout.View)
                    throw Violation(entry, timeout.View, "times out",
                        FormattableString.Invariant($"its timeout is at {timeoutAt[node].TotalSeconds:F9} s"));
                EnsureNotLate(entry, timeout.View);
                hasTimedOut[node] = true;
                break;
        }
    }

    private void StartTimer(int node, SimTime until)
    {
        timeoutAt[node] = until;
        hasTimedOut[node] = false;
    }

    private void EnsureNotLate(in TraceEvent entry, View view)
    {
        int node = entry.Node.Index;
        if (entry.At <= timeoutAt[node] || hasTimedOut[node] || !CheckedNodes.IsPunctual(entry.Node)
            || !CheckedNodes.IsMember(entry.Node, view) || !CheckedNodes.Knows(entry.Node, view)) return;
        SimTime epochKnownSince = CheckedNodes.KnownSince(entry.Node, view);
        SimTime deadline = epochKnownSince < timeoutAt[node]
            ? timeoutAt[node]
            : epochKnownSince + CheckedNodes.ParametersOf(entry.Node).Pacemaker.MaxRebroadcastInterval;
        if (entry.At > deadline)
            throw Violation(entry, view, "is still in the view and has not timed out",
                FormattableString.Invariant($"its timeout was at {deadline.TotalSeconds:F9} s"));
    }
}

/// <summary>
/// Recomputes each view timeout from the node's failed-round counter: a TC adds one up to saturation, a QC subtracts
/// one, a restart resets it. The formula is the pacemaker's own, which matches flow-go's recorded outputs. For a user's
/// timeout rule, the oracle runs its own instance; it checks only the minimum and maximum if the node is ever paused or
/// has a clock offset, or if the rule changes with a protocol version.
/// </summary>
internal sealed class TimeoutsFollowFailures : Oracle
{
    private readonly TimeoutController[] controllers;
    private readonly Parameters[] parameters;
    private readonly UserTimeouts?[] userRules;
    private readonly bool[] checksOnlyLimits;

    public TimeoutsFollowFailures(CheckedNodes checkedNodes)
        : base(
    "A timeout lies within the configured limits and grows with failed views as configured.", checkedNodes)
    {
        parameters =
            [.. Enumerable.Range(0, checkedNodes.NodeCount)
                .Select(node => checkedNodes.ParametersOf(new NodeId(node)))];
        controllers = Array.ConvertAll(parameters, parameter => new TimeoutController(parameter.Pacemaker));
        (userRules, checksOnlyLimits) = (new UserTimeouts?[checkedNodes.NodeCount], new bool[checkedNodes.NodeCount]);
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.EnteredView), typeof(Notice.Started), typeof(Notice.Runs), typeof(Notice.Bootstrapped)];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        ref TimeoutController controller = ref controllers[node];
        if (entry.Notice is not Notice.EnteredView entered)
        {
            controller = new TimeoutController(parameters[node].Pacemaker);
            ConsensusRules rules = CheckedNodes.ParametersOf(entry.Node).Rules ?? ConsensusRules.FlowGo;
            userRules[node] = rules.Timeouts is { } rule
                ? new UserTimeouts(rule, CheckedNodes.NameOf(entry.Node), entry.At) : null;
            bool hasUnreliableClock = rules.Timeouts is not null && !CheckedNodes.IsPunctual(entry.Node);
            bool ruleChanges = (rules.Activation?.Before ?? rules).Timeouts != rules.Timeouts;
            checksOnlyLimits[node] = hasUnreliableClock || ruleChanges;
            return;
        }

        if (entered.ByTc) controller.OnTimeout();
        else controller.OnProgress();
        if (!ReferenceEquals(parameters[node], CheckedNodes.ParametersOf(entry.Node)))
        {
            parameters[node] = CheckedNodes.ParametersOf(entry.Node);
            controller = controller.WithConfig(parameters[node].Pacemaker);
        }

        PacemakerConfig limits = parameters[node].Pacemaker;

        // Timeouts are truncated to whole milliseconds, so one may be just below the minimum.
        if (entered.Timeout > limits.MaxTimeout
            || entered.Timeout + SimDuration.FromMilliseconds(1) <= limits.MinTimeout)
            throw Violation(entry, entered.View, $"sets a timeout of {entered.Timeout.Nanoseconds} ns",
                $"the limits are {limits.MinTimeout.Nanoseconds} and {limits.MaxTimeout.Nanoseconds} ns");
        if (checksOnlyLimits[node]) return;
        SimDuration expectedTimeout = userRules[node]?.Enter(
            entry.At, new ViewChange(entered.From, entered.View, entered.ByTc, controller.Timeout), limits)
            ?? controller.Timeout;
        if (entered.Timeout != expectedTimeout)
            throw Violation(entry, entered.View, $"sets a timeout of {entered.Timeout.Nanoseconds} ns",
                $"after {controller.Failures} failed rounds {expectedTimeout.Nanoseconds} ns is expected");
    }
}

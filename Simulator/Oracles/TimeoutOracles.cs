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
    private readonly SimTime[] due;
    private readonly View[] joined;
    private readonly bool[] hasGivenUp;

    public TimeoutsAreDue(CheckedNodes checkedNodes)
        : base(
    "A node times out when its view timer expires, or earlier if more than a third of the weight has.", checkedNodes)
    {
        due = new SimTime[checkedNodes.Nodes];
        joined = new View[checkedNodes.Nodes];
        hasGivenUp = new bool[checkedNodes.Nodes];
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
                Wait(node, entry.At + new TimeoutController(CheckedNodes.ParametersOf(entry.Node).Pacemaker).Timeout);
                break;
            case Notice.EnteredView entered:
                EnsureNotLate(entry, entered.From);
                Wait(node, entry.At + entered.Timeout);
                break;
            case Notice.PartialTcAssembled partial:
                joined[node] = partial.View;
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                if (entry.At < due[node] && joined[node] != timeout.View)
                    throw Broken(entry, timeout.View, "times out",
                        FormattableString.Invariant($"its timeout is at {due[node].TotalSeconds:F9} s"));
                EnsureNotLate(entry, timeout.View);
                hasGivenUp[node] = true;
                break;
        }
    }

    private void Wait(int node, SimTime until)
    {
        due[node] = until;
        hasGivenUp[node] = false;
    }

    private void EnsureNotLate(in TraceEvent entry, View view)
    {
        int node = entry.Node.Index;
        if (entry.At <= due[node] || hasGivenUp[node] || !CheckedNodes.IsPunctual(entry.Node)
            || !CheckedNodes.IsMember(entry.Node, view) || !CheckedNodes.Knows(entry.Node, view)) return;
        SimTime learned = CheckedNodes.KnownSince(entry.Node, view);
        SimTime deadline = learned < due[node]
            ? due[node]
            : learned + CheckedNodes.ParametersOf(entry.Node).Pacemaker.MaxRebroadcastInterval;
        if (entry.At > deadline)
            throw Broken(entry, view, "is still in the view and has not timed out",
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
    private readonly TimeoutController[] expected;
    private readonly Parameters[] parameters;
    private readonly UserTimeouts?[] ruled;
    private readonly bool[] isUnknown;

    public TimeoutsFollowFailures(CheckedNodes checkedNodes)
        : base(
    "A timeout lies within the configured limits and grows with failed views as configured.", checkedNodes)
    {
        parameters =
            [.. Enumerable.Range(0, checkedNodes.Nodes).Select(node => checkedNodes.ParametersOf(new NodeId(node)))];
        expected = Array.ConvertAll(parameters, parameter => new TimeoutController(parameter.Pacemaker));
        (ruled, isUnknown) = (new UserTimeouts?[checkedNodes.Nodes], new bool[checkedNodes.Nodes]);
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.EnteredView), typeof(Notice.Started), typeof(Notice.Runs), typeof(Notice.Bootstrapped)];

    public override void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        ref TimeoutController rounds = ref expected[node];
        if (entry.Notice is not Notice.EnteredView entered)
        {
            rounds = new TimeoutController(parameters[node].Pacemaker);
            ConsensusRules rules = CheckedNodes.ParametersOf(entry.Node).Rules ?? ConsensusRules.FlowGo;
            ruled[node] = rules.Timeouts is { } rule
                ? new UserTimeouts(rule, CheckedNodes.NameOf(entry.Node), entry.At) : null;
            bool hasUnreliableClock = rules.Timeouts is not null && !CheckedNodes.IsPunctual(entry.Node);
            bool ruleChanges = (rules.Activation?.Before ?? rules).Timeouts != rules.Timeouts;
            isUnknown[node] = hasUnreliableClock || ruleChanges;
            return;
        }

        if (entered.ByTc) rounds.OnTimeout();
        else rounds.OnProgress();
        if (!ReferenceEquals(parameters[node], CheckedNodes.ParametersOf(entry.Node)))
        {
            parameters[node] = CheckedNodes.ParametersOf(entry.Node);
            rounds = rounds.Under(parameters[node].Pacemaker);
        }

        PacemakerConfig limits = parameters[node].Pacemaker;

        // Timeouts are truncated to whole milliseconds, so one may be just below the minimum.
        if (entered.Timeout > limits.MaxTimeout
            || entered.Timeout + SimDuration.FromMilliseconds(1) <= limits.MinTimeout)
            throw Broken(entry, entered.View, $"sets a timeout of {entered.Timeout.Nanoseconds} ns",
                $"the limits are {limits.MinTimeout.Nanoseconds} and {limits.MaxTimeout.Nanoseconds} ns");
        if (isUnknown[node]) return;
        SimDuration due = ruled[node]?.Enter(
            entry.At, new ViewChange(entered.From, entered.View, entered.ByTc, rounds.Timeout), limits)
            ?? rounds.Timeout;
        if (entered.Timeout != due)
            throw Broken(entry, entered.View, $"sets a timeout of {entered.Timeout.Nanoseconds} ns",
                $"after {rounds.Failures} failed rounds {due.Nanoseconds} ns is expected");
    }
}

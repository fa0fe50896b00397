namespace FlowSim;

/// <summary>When each recent view was first entered by any node, which bounds when nodes can time out in it.
/// <see cref="TimeoutInboxes"/> uses it to decide whether timeout objects can stay deferred.</summary>
/// <param name="timeout">The minimum time from entering a view until a timeout object for it can be sent, less the
/// longest validation time.</param>
internal sealed class ViewEntries(SimDuration timeout)
{
    private const int Kept = 64;

    private readonly SimTime[] entered = new SimTime[Kept];
    private ulong highest;

    public void Enter(ulong view, SimTime now)
    {
        if (view > highest + Kept) highest = view - Kept;
        while (highest < view) entered[++highest % Kept] = now;
    }

    /// <summary>Whether a node that leaves a view now finishes validating that view's timeout objects before any of a
    /// later view can arrive.</summary>
    public bool IsSafe(ulong view, SimTime now)
    {
        if (timeout <= SimDuration.Zero || view == 0 || view > highest) return false;
        if (view == highest) return true;
        return highest - view < Kept && now < entered[(view + 1) % Kept] + timeout;
    }
}

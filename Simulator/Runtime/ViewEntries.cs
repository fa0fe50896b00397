namespace FlowSim;

/// <summary>When each recent view was first entered by any node, which bounds when nodes can time out in it.
/// <see cref="TimeoutInboxes"/> uses it to decide whether timeout objects can stay deferred.</summary>
/// <param name="safePeriod">The minimum time from entering a view until a timeout object for it can be sent, less the
/// longest validation time.</param>
internal sealed class ViewEntries(SimDuration safePeriod)
{
    private const int KeptViews = 64;

    private readonly SimTime[] enteredAt = new SimTime[KeptViews];
    private ulong highestView;

    public void Enter(ulong view, SimTime now)
    {
        if (view > highestView + KeptViews) highestView = view - KeptViews;
        while (highestView < view) enteredAt[++highestView % KeptViews] = now;
    }

    /// <summary>Whether a node that leaves a view now finishes validating that view's timeout objects before any of a
    /// later view can arrive.</summary>
    public bool MayLeaveWithoutOverlap(ulong view, SimTime now)
    {
        if (safePeriod <= SimDuration.Zero || view == 0 || view > highestView) return false;
        if (view == highestView) return true;
        return highestView - view < KeptViews && now < enteredAt[(view + 1) % KeptViews] + safePeriod;
    }
}

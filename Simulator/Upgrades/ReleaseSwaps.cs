namespace FlowSim.Upgrades;

/// <summary>Brings back nodes that stopped as outdated.</summary>
/// <remarks>A node whose disk has a sufficient image restarts with it after an ordinary downtime, also if the image
/// arrives while the node waits. Otherwise its operator installs the newest release after the swap delay. A release
/// replaces a newer version only if it is sufficient and that one is not.</remarks>
internal sealed class ReleaseSwaps(OperatorContext context)
{
    private readonly Swap?[] waiting = new Swap?[context.Nodes.Count];

    /// <summary>A node that stops again and again skips a release once.</summary>
    private readonly HashSet<(int Node, int Release)> skipped = [];

    /// <summary>A node has stopped as outdated.</summary>
    /// <param name="now">The time.</param>
    /// <param name="node">The node.</param>
    /// <param name="suffices">Whether an image meets the requirement that stopped it; null if that is unknown.</param>
    public void Stopped(SimTime now, int node, Predicate<Image>? suffices)
    {
        Swap? swap = Newest(now) is { } release ? new Swap(node, release, suffices) : null;
        if (swap is null || KeepsDisk(swap))
        {
            if (swap is not null) Skip(now, swap, SkipReason.ImageOnDisk);
            context.Restarts.StartAfter(context.Reactions.Downtime(node), now, node);
            return;
        }

        waiting[node] = swap;
        swap.Open = context.Actions.Open(node, ActionOf(swap));
        SimDuration delay = context.Reactions.SwapDelay(node, ImageOf(swap));
        swap.Due = now + delay;
        context.Restarts.StartAfter(delay, now, node, (due, starts) => Install(due, swap, starts));
    }

    /// <summary>An image was put onto a node's disk: if the node waits for a swap, it may not have to any more.
    /// </summary>
    public void Installed(SimTime now, int node)
    {
        if (waiting[node] is not { } swap || !KeepsDisk(swap)) return;
        Close(swap);
        Skip(now, swap, SkipReason.ImageOnDisk);
        if (context.Restarts.IsUp(node) || context.Restarts.DueAt(node) != swap.Due) return;
        SimDuration downtime = context.Reactions.Downtime(node);
        if (now + downtime < swap.Due) context.Restarts.StartAfter(downtime, now, node);
    }

    private void Install(SimTime now, Swap swap, bool starts)
    {
        if (swap.Open is null) return;
        Close(swap);
        Release release = context.Spec.Releases[swap.Release];
        if (starts && context.Announcements.TryFollow(swap.Node, release.Image, release.At))
            context.Give(now, swap.Node, new Order.Install(release.Image));
        else Skip(now, swap, SkipReason.Superseded);
    }

    private void Close(Swap swap)
    {
        swap.Open?.Done();
        swap.Open = null;
        if (waiting[swap.Node] == swap) waiting[swap.Node] = null;
    }

    private void Skip(SimTime now, Swap swap, SkipReason reason)
    {
        if (context.Installations.OnDisk(swap.Node) != ImageOf(swap) && skipped.Add((swap.Node, swap.Release)))
            context.Actions.Skip(now, swap.Node, ActionOf(swap), reason);
    }

    private bool KeepsDisk(Swap swap)
    {
        int onDisk = context.Installations.OnDisk(swap.Node);
        (Image own, Image released) = (context.Spec.Images[onDisk], context.Spec.Images[ImageOf(swap)]);
        if (onDisk == ImageOf(swap)) return true;
        if (onDisk != context.Installations.Running(swap.Node) && swap.Suffices?.Invoke(own) == true) return true;
        return released.Version is { } version && own.Version?.CompareTo(version) > 0
            && swap.Suffices?.Invoke(released) != true;
    }

    private int? Newest(SimTime now)
    {
        int? newest = null;
        for (int release = 0; release < context.Spec.Releases.Count; release++)
        {
            if (context.Spec.Releases[release].At <= now) newest = release;
        }

        return newest;
    }

    private int ImageOf(Swap swap) => context.Spec.Releases[swap.Release].Image;

    private static OperatorAction ActionOf(Swap swap) => new(ActionKind.Release, swap.Release);

    /// <summary>A node's wait for a release.</summary>
    private sealed class Swap(int node, int release, Predicate<Image>? suffices)
    {
        public int Node => node;

        public int Release => release;

        public Predicate<Image>? Suffices => suffices;

        public SimTime Due { get; set; }

        /// <summary>Null once the wait is over.</summary>
        public OpenActions.Entry? Open { get; set; }
    }
}

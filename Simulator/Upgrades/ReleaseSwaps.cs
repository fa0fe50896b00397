namespace FlowSim.Upgrades;

/// <summary>Restarts nodes that stopped as outdated or outside their version range, with a suitable image.</summary>
/// <remarks>An image is sufficient if it meets the requirement that stopped the node. A node with one on disk restarts
/// after an ordinary downtime, also if the image arrives while the node waits. Otherwise its operator installs the
/// newest release after the swap delay, but downgrades only from an insufficient image to a sufficient one. For a
/// version range the operator chooses among the <see cref="AvailableImages"/> instead.</remarks>
/// <param name="runbook">The runbook's decisions; null without a runbook.</param>
internal sealed class ReleaseSwaps(OperatorContext context, VersionPlan? runbook)
{
    private readonly Swap?[] pendingSwaps = new Swap?[context.Nodes.Count];
    private readonly AvailableImages available = new(context.Spec);

    /// <summary>For each node left stopped without a suitable image, the version range that it needs.</summary>
    private readonly VersionBoundary?[] strandedRanges = new VersionBoundary?[context.Nodes.Count];

    /// <summary>The image that this class is installing on each node. Such installs are not added to the operator's
    /// <c>AvailableImages</c>.</summary>
    private readonly int?[] installing = new int?[context.Nodes.Count];

    /// <summary>The skipped releases already reported, so that a node that stops repeatedly reports each
    /// once.</summary>
    private readonly HashSet<(int Node, OperatorAction Action)> reportedSkips = [];

    /// <summary>The releases that nodes have put off for an older image on disk. Each counts as skipped only if its
    /// node never gets it.</summary>
    private readonly List<(Swap Swap, OpenActions.Entry Action)> postponed = [];

    /// <summary>Handles a node that stopped as outdated.</summary>
    /// <param name="suffices">Whether an image meets the requirement that stopped it; null if that is unknown.</param>
    public void OnStopped(SimTime now, int node, Predicate<Image>? suffices)
    {
        Swap? swap = NewestRelease(now) is { } release
            ? new Swap(node, context.Spec.Releases[release].Image, release) { Suffices = suffices }
            : null;
        if (swap is null || KeepsInstalledImage(swap)) Restart(now, node, swap);
        else ScheduleSwap(now, swap, now);
    }

    /// <summary>Handles a node that stopped outside a block's version range.</summary>
    public void OnStopped(SimTime now, int node, VersionBoundary range)
    {
        AvailableImages.Choice? choice = available.Choose(node, range, now);
        if (context.Installations.NextImageOf(node).Fits(range))
        {
            Restart(now, node, skippedSwap: null);
        }
        else if (choice is not null)
        {
            ScheduleSwap(now, new Swap(node, choice.Image, choice.Release) { Range = range },
                SimTime.Max(now, choice.Since));
        }
        else
        {
            strandedRanges[node] = range;
            context.Restarts.Abandon(node);
            context.Actions.Skip(now, node, new OperatorAction(ActionKind.VersionSwap), SkipReason.NoSuitableImage);
        }
    }

    public void OnStarted(int node) => strandedRanges[node] = null;

    /// <summary>Handles a newly installed image, which may make the node's pending swap unnecessary.</summary>
    public void OnInstalled(SimTime now, int node)
    {
        int image = context.Installations.OnDisk(node);
        foreach ((Swap postponedSwap, OpenActions.Entry action) in postponed)
        {
            if (postponedSwap.Node == node && postponedSwap.Image == image) action.Done();
        }

        if (installing[node] == image) installing[node] = null;
        else available.OnInstalled(now, node, image);
        if (strandedRanges[node] is { } range && context.Restarts.IsAbandoned(node)
            && context.Spec.Images[image].Fits(range))
            Restart(now, node, skippedSwap: null);
        if (pendingSwaps[node] is not { } swap || !KeepsInstalledImage(swap)) return;
        Close(swap);
        Skip(now, swap, SkipReason.ImageOnDisk);
        // If the node still waits for the swap, an ordinary restart may bring it back sooner.
        if (context.Restarts.IsUp(node) || context.Restarts.DueAt(node) != swap.Due) return;
        SimDuration downtime = context.Delays.Downtime(node);
        if (now + downtime < swap.Due) context.Restarts.StartAfter(downtime, now, node);
    }

    /// <summary>Restarts a node with its installed image, and skips the given image swap, if any.</summary>
    private void Restart(SimTime now, int node, Swap? skippedSwap)
    {
        if (skippedSwap is not null) Skip(now, skippedSwap, SkipReason.ImageOnDisk);
        context.Restarts.StartAfter(context.Delays.Downtime(node), now, node);
    }

    /// <summary>Schedules an image swap. The operator's delay starts once the image is available.</summary>
    private void ScheduleSwap(SimTime now, Swap swap, SimTime availableFrom)
    {
        // A withdrawn release has an execution bug, so only execution and verification nodes wait for its fix.
        if (runbook?.FixReleasedAt is { } fix && runbook.KindOf(swap.Image) == ImageKind.Release
            && context.Nodes[swap.Node].Role is Role.Execution or Role.Verification) availableFrom =
                SimTime.Max(availableFrom, fix);
        pendingSwaps[swap.Node] = swap;
        swap.Open = context.Actions.Open(swap.Node, swap.Action);
        swap.Due = availableFrom + context.Delays.SwapDelay(swap.Node, swap.Image);
        context.Restarts
            .StartAfter(swap.Due - now, now, swap.Node, (due, nodeStarts) => Install(due, swap, nodeStarts));
    }

    private void Install(SimTime now, Swap swap, bool nodeStarts)
    {
        if (swap.Open is null) return;
        Close(swap);
        // A newer announcement normally cancels the swap, but not if a version range requires the swap or the run has a
        // runbook. Any swap is skipped if the node's start does not take place.
        if (nodeStarts && (TryFollow(swap) || swap.Range is not null || runbook is not null))
        {
            installing[swap.Node] = swap.Image;
            context.Schedule(now, swap.Node, new NodeCommand.Install(swap.Image));
        }
        else
        {
            Skip(now, swap, SkipReason.Superseded);
        }
    }

    private bool TryFollow(Swap swap) => swap.Release is { } release
        && context.Announcements.TryFollow(swap.Node, swap.Image, context.Spec.Releases[release].At);

    private void Close(Swap swap)
    {
        swap.Open?.Done();
        swap.Open = null;
        if (pendingSwaps[swap.Node] == swap) pendingSwaps[swap.Node] = null;
    }

    /// <summary>Reports a swap as skipped, once. If the node keeps an older image, the report waits, as the node may
    /// still get the release later.</summary>
    private void Skip(SimTime now, Swap swap, SkipReason reason)
    {
        int onDisk = context.Installations.OnDisk(swap.Node);
        if (onDisk == swap.Image || !reportedSkips.Add((swap.Node, swap.Action))) return;

        OpenActions.Entry action = context.Actions.Open(swap.Node, swap.Action);
        action.ReasonIfUnfinished = reason;
        bool isOlder = context.Spec.Images[onDisk].Version?.CompareTo(context.Spec.Images[swap.Image].Version) < 0;
        if (reason is SkipReason.ImageOnDisk && isOlder) postponed.Add((swap, action));
        else action.Skip(now, reason);
    }

    /// <summary>Whether the image on a node's disk makes a swap unnecessary.</summary>
    private bool KeepsInstalledImage(Swap swap)
    {
        int onDisk = context.Installations.OnDisk(swap.Node);
        (Image installed, Image released) = (context.Spec.Images[onDisk], context.Spec.Images[swap.Image]);
        if (swap.Range is { } range) return installed.Fits(range);
        if (onDisk == swap.Image) return true;
        bool isNotRunYet = onDisk != context.Installations.Running(swap.Node);
        if (isNotRunYet && swap.Suffices?.Invoke(installed) == true) return true;
        bool isDowngrade = released.Version is { } version && installed.Version?.CompareTo(version) > 0;
        return isDowngrade && swap.Suffices?.Invoke(released) != true;
    }

    private int? NewestRelease(SimTime now)
    {
        int? newest = null;
        for (int release = 0; release < context.Spec.Releases.Count; release++)
        {
            if (context.Spec.Releases[release].At <= now) newest = release;
        }

        return newest;
    }

    /// <summary>A node's pending change of image: to a release, or to another image that a version range
    /// requires.</summary>
    private sealed class Swap(int node, int image, int? release)
    {
        public int Node => node;

        public int Image => image;

        public int? Release => release;

        public OperatorAction Action =>
            release is { } index ? new(ActionKind.Release, index) : new(ActionKind.VersionSwap);

        /// <summary>Whether an image meets the requirement that stopped the node; null if that is unknown.</summary>
        public Predicate<Image>? Suffices { get; init; }

        /// <summary>The version range that stopped the node; null if it stopped as outdated.</summary>
        public VersionBoundary? Range { get; init; }

        public SimTime Due { get; set; }

        /// <summary>The pending operator action; null once the swap is done or skipped.</summary>
        public OpenActions.Entry? Open { get; set; }
    }
}

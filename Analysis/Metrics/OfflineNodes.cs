using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>A period in which a node's process was down.</summary>
/// <param name="Cause">Null in a run without an upgrade, where nodes give none.</param>
internal sealed record OfflinePeriod(int Node, SimTime From, StopCause? Cause)
{
    /// <summary>When it was up again; null if the run ended first.</summary>
    public SimTime? Until { get; set; }

    /// <summary>What the node waited for. It is an ordinary downtime unless notices show another kind.</summary>
    public WaitKind Kind { get; set; }

    /// <summary>When the operator's wait began, which is after a spork's preparation.</summary>
    public SimTime WaitsFrom { get; set; } = From;

    /// <summary>When the operator's wait ended, if that was before the node was up: a start-up or migration followed,
    /// or a late operator returned.</summary>
    public SimTime? LaunchedAt { get; set; }
}

/// <summary>Records when each node was down, and what it waited for.</summary>
internal sealed class OfflineNodes(RunSpec spec)
{
    private readonly Status[] statuses = new Status[spec.Nodes.Count];
    private readonly List<OfflinePeriod> allPeriods = [];
    private readonly List<OfflinePeriod> loadings = [];

    /// <summary>Every period of a run with an upgrade, in the order in which they began.</summary>
    public IReadOnlyList<OfflinePeriod> All => allPeriods;

    /// <summary>The periods in which restored nodes loaded their state, if time compression shortened that.</summary>
    public IReadOnlyList<OfflinePeriod> ShortenedLoadings => loadings;

    /// <summary>The period in which a node is down now; null if it is up, or has never run.</summary>
    public OfflinePeriod? CurrentPeriod(int node) => statuses[node].CurrentPeriod;

    /// <summary>When a node last started; null if it has never run.</summary>
    public SimTime? StartedAt(int node) => statuses[node].StartedAt;

    /// <summary>Whether a node exited on an error, and its operator has changed nothing since.</summary>
    public bool HasFailed(int node) => statuses[node].HasFailed;

    /// <summary>The time that a started execution node needs to load its state, at the quantile that a uniform random
    /// <paramref name="draw"/> selects.</summary>
    public SimDuration LoadTime(ulong draw) => spec.LongestLoadTime(draw);

    /// <summary>When a started execution node has loaded its state, at the quantile of <paramref name="draw"/>.
    /// </summary>
    public SimTime LoadedAt(int node, ulong draw)
    {
        SimTime afterStart = statuses[node].StartedAt!.Value + LoadTime(draw);
        if (statuses[node].LastReload is not var (from, why)) return afterStart;
        return SimTime.Max(afterStart, from + spec.LongestLoadTime(draw, why));
    }

    public void On(int node, Notice notice, SimTime at)
    {
        ref Status status = ref statuses[node];
        // A node's loading is over once it executes a block, or stops.
        if (status.LoadTime is { } loading && notice is Notice.Stopped or Notice.Executed)
            (loading.Until, status.LoadTime) = (SimTime.Min(loading.Until!.Value, at), null);
        switch (notice)
        {
            // An outage of a node that is already down begins a new period.
            case Notice.Ending { Cause: StopCause.Outage } when status.CurrentPeriod is { } earlier:
                (earlier.Until, status.Cause) = (at, StopCause.Outage);
                status.CurrentPeriod = new OfflinePeriod(node, at, status.Cause) { Kind = WaitKind.Outage };
                allPeriods.Add(status.CurrentPeriod);
                break;
            case Notice.Ending ending:
                status.Cause = ending.Cause;
                status.HasFailed = ending.Cause is StopCause.Failure;
                break;
            case Notice.Stopped:
                status.CurrentPeriod = new OfflinePeriod(node, at, status.Cause);
                if (status.Cause is StopCause.Outdated or StopCause.Failure && AwaitsLateOperator(node))
                    status.CurrentPeriod.Kind = WaitKind.Lateness;
                if (status.Cause is StopCause.Outage) status.CurrentPeriod.Kind = WaitKind.Outage;
                if (spec.Upgrade is not null) allPeriods.Add(status.CurrentPeriod);
                break;
            case Notice.Started started:
                status.CurrentPeriod?.Until = at;
                (status.CurrentPeriod, status.StartedAt) = (null, at);
                if (started.Reload is not StateReload.None) status.LastReload = (at, started.Reload);
                if (started.Reload is not StateReload.NewDisk || !ShortensLoading(node)) break;
                SimTime latestEnd = at + spec.LongestLoadTime(ulong.MaxValue, StateReload.NewDisk);
                status.LoadTime = new OfflinePeriod(node, at, StopCause.Plan)
                { Kind = WaitKind.Loading, Until = latestEnd };
                loadings.Add(status.LoadTime);
                break;
            case Notice.Installed:
                status.HasFailed = false;
                if (status.CurrentPeriod is { Cause: StopCause.Outdated, Kind: WaitKind.Downtime })
                    status.CurrentPeriod.Kind = WaitKind.SwapDelay;
                break;
            case Notice.OperatorReturned:
                status.HasOperatorReturned = true;
                if (status.CurrentPeriod is { Kind: WaitKind.Lateness }) status.CurrentPeriod.LaunchedAt ??= at;
                break;
            case Notice.Restored or Notice.Mended:
                status.HasFailed = false;
                break;
            case Notice.StartsUp or Notice.Migrates:
                status.CurrentPeriod?.LaunchedAt ??= at;
                break;
            case Notice.Sporked:
                SimDuration preparation = spec.Upgrade!.Strategy.Spork?.Preparation ?? SimDuration.Zero;
                foreach (OfflinePeriod open in statuses.Select(candidate => candidate.CurrentPeriod)
                    .OfType<OfflinePeriod>())
                {
                    open.Kind = AwaitsLateOperator(open.Node) ? WaitKind.Lateness : WaitKind.SwapDelay;
                    open.WaitsFrom = at + preparation;
                }

                break;
        }
    }

    /// <summary>What a node waited for. One that is still outdated at the end waits for its swap.</summary>
    public static WaitKind KindOf(OfflinePeriod period) =>
        period is { Cause: StopCause.Outdated, Until: null, Kind: WaitKind.Downtime }
            ? WaitKind.SwapDelay
            : period.Kind;

    /// <summary>Whether time compression shortens a node's loading enough to hide a stall. It does not if the ledger is
    /// in-process, and so loads in real time, or if loading takes only seconds.</summary>
    private bool ShortensLoading(int node)
    {
        const ulong MedianDraw = 1UL << 63;
        if (spec.Nodes[node].Role is not Role.Execution) return false;
        return spec.CompressionOf(StateReload.NewDisk) > 1 && spec.LongestLoadTime(MedianDraw, StateReload.RollBack)
            > SimDuration.Max(Divergence.StageGaps.Tolerance, LoadTime(MedianDraw));
    }

    private bool AwaitsLateOperator(int node) =>
        !statuses[node].HasOperatorReturned && spec.Upgrade!.Late?.Nodes.Contains(node) == true;

    /// <param name="Cause">Why the node's process last ended.</param>
    /// <param name="LastReload">When and why its ledger service last began to load the state.</param>
    /// <param name="LoadTime">Its entry in <see cref="ShortenedLoadings"/>, while it loads.</param>
    private record struct Status(
        OfflinePeriod? CurrentPeriod, StopCause? Cause, SimTime? StartedAt, bool HasFailed, bool HasOperatorReturned,
        (SimTime From, StateReload Why)? LastReload, OfflinePeriod? LoadTime);
}

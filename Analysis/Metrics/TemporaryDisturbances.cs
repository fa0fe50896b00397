using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>The faults and restarts that delay consensus only for a while, so that a real epoch makes the time up.
/// </summary>
/// <remarks>A fault that is active when the run ends is lasting, as the run shows no recovery from it. That end is not
/// known in advance, so a query about faults must wait until <see cref="AreFaultsKnownUntil"/> allows it.</remarks>
internal sealed class TemporaryDisturbances
{
    /// <summary>Blocks that still belong to a disturbance after its end, while backed-off timeouts shrink.</summary>
    public const int SettlingBlocks = 20;

    /// <summary>A fault of this length is a state of the network, not a disturbance.</summary>
    public static readonly SimDuration MinLastingDuration = SimDuration.FromSeconds(3_600);

    private readonly bool hasRandomOutages;
    private readonly Window[] faults;

    /// <summary>The restarts that a later query may overlap.</summary>
    private readonly List<Window> latestRestarts = [];

    /// <summary>All restarts, in the order of their ends; none with random outages, which never stop.</summary>
    private readonly List<Window> restarts = [];

    /// <summary>When each node stopped, if it is expected back and has not entered a view since.</summary>
    private readonly SimTime?[] stoppedAt;

    private Window[] temporaryFaults = [];

    /// <summary>The temporary faults, and any later fault that seems lasting only because the run's end cuts it
    /// short.</summary>
    private Window[] faultSeries = [];

    private SimTime firstRestartAt = SimTime.Never;

    /// <summary>Disturbances that cover this share of a run are the network's normal state.</summary>
    private double normalStateShare;

    public TemporaryDisturbances(ObservedCommittee committee, RunSpec spec)
    {
        stoppedAt = new SimTime?[committee.Population];
        hasRandomOutages = spec.Outages is not null;
        faults =
        [
            .. spec.NodeFaults.Merged().Where(fault => fault.Nodes.Members.ToArray().Any(committee.Contains))
                .Select(fault => fault.During),
            .. spec.LinkFaults.Merged().Select(fault => fault.During),
        ];
        ClassifyFaults(SimTime.Never);
    }

    /// <summary>When lasting faults begin or end. Earlier views say nothing about the network afterwards.</summary>
    public SimTime[] LastingChanges { get; private set; } = [];

    /// <summary>Whether the ended run has one disturbance, which is over. However much of the run that covers, a longer
    /// run would show it to be temporary.</summary>
    public bool HasSingleEndedDisturbance { get; private set; }

    public void OnNotice(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Ending { Cause: StopCause.Plan or StopCause.Crash or StopCause.Outage })
            stoppedAt[node] ??= at;
    }

    public void OnEnteredView(int node, SimTime at)
    {
        if (stoppedAt[node] is not { } since) return;
        latestRestarts.Add(new Window(since, at));
        if (!hasRandomOutages) restarts.Add(new Window(since, at));
        firstRestartAt = SimTime.Min(firstRestartAt, since);
        stoppedAt[node] = null;
    }

    public void End(SimTime at)
    {
        ClassifyFaults(at);
        HasSingleEndedDisturbance = !hasRandomOutages && Array.TrueForAll(stoppedAt, since => since is null)
            && MergeEpisodes() is [var only] && only.Until < at;
    }

    /// <summary>Whether each fault that began before a time has by now ended, or lasted too long to be temporary.
    /// </summary>
    public bool AreFaultsKnownUntil(SimTime time, SimTime now)
    {
        foreach (Window window in faults)
        {
            if (window.From < time && window.LastsUntil(now) && now - window.From < MinLastingDuration) return false;
        }

        return true;
    }

    /// <summary>Forgets the restarts that are over by a time, which no later query may precede.</summary>
    public void ForgetRestartsUntil(SimTime time) => latestRestarts.RemoveAll(window => window.Until <= time);

    public bool HasRestartIn(SimTime from, SimTime until)
    {
        foreach (SimTime? since in stoppedAt)
        {
            if (since < until) return true;
        }

        foreach (Window window in latestRestarts)
        {
            if (Overlaps(window, from, until)) return true;
        }

        return false;
    }

    public bool HasTemporaryFaultIn(SimTime from, SimTime until) => AnyOverlaps(temporaryFaults, from, until);

    /// <summary>Whether a fault of <see cref="faultSeries"/> overlaps a period, which then counts as disturbed in
    /// <see cref="AreNormalState"/>.</summary>
    public bool HasFaultSeriesIn(SimTime from, SimTime until) => AnyOverlaps(faultSeries, from, until);

    /// <summary>Whether a node is back from a stop before a time, in a network without random outages.</summary>
    public bool HasRestartBefore(SimTime at) => !hasRandomOutages && firstRestartAt < at;

    /// <summary>Whether a temporary fault began before a time, in a network without random outages.</summary>
    public bool HasFaultBefore(SimTime at) => !hasRandomOutages && HasTemporaryFaultIn(SimTime.Zero, at);

    /// <summary>Whether so many seconds of the ended run are disturbed that this is the network's normal state.
    /// </summary>
    public bool AreNormalState(double disturbedSeconds, double seconds) =>
        disturbedSeconds >= normalStateShare * seconds;

    private static bool Overlaps(Window window, SimTime from, SimTime until) =>
        window.From < until && from < window.Until;

    private static bool AnyOverlaps(Window[] windows, SimTime from, SimTime until)
    {
        foreach (Window window in windows)
        {
            if (Overlaps(window, from, until)) return true;
        }

        return false;
    }

    /// <summary>Tells temporary faults from lasting ones, in a run that ends at a time.</summary>
    private void ClassifyFaults(SimTime end)
    {
        ILookup<bool, Window> faultsByIsLasting = faults.Where(window => window.From < end)
            .ToLookup(window => window.LastsUntil(end) || window.Until - window.From >= MinLastingDuration);
        LastingChanges = [.. faultsByIsLasting[true].SelectMany(window => (SimTime[])[window.From, window.Until])];
        temporaryFaults = [.. faultsByIsLasting[false]];
        // A fault that the run's end cuts short still belongs to its series. Otherwise the series might seem too sparse
        // to be the normal state, and its other faults would be excused.
        faultSeries = [.. temporaryFaults, .. faultsByIsLasting[true].Where(window => ContinuesSeries(window, end))];

        // Faults that recur are the normal state if they cover half of the run. One or two must cover nearly all of it.
        int separateFaults = faultSeries.DistinctBy(window => window.From)
            .Count(window =>
                !Array.Exists(faultSeries, other => other.From < window.From && window.From < other.Until));
        normalStateShare = separateFaults >= 3 ? 0.5 : 0.9;
    }

    /// <summary>Whether a fault follows a temporary one, and began in the run's last hour and second half.</summary>
    private bool ContinuesSeries(Window fault, SimTime end) =>
        end - fault.From < SimDuration.Min(MinLastingDuration, fault.From - SimTime.Zero)
        && Array.Exists(temporaryFaults, earlier => earlier.From < fault.From);

    /// <summary>The disturbances, merged where they overlap. Restarts after the second episode are left out.</summary>
    private IReadOnlyList<Outage> MergeEpisodes()
    {
        IReadOnlyList<Outage> episodes =
            Outage.Union(faultSeries.Select(window => new Outage(window.From, window.Until)));
        foreach (Window restart in restarts)
        {
            if (episodes.Count(outage => outage.From <= restart.Until) >= 2) break;
            episodes = Outage.Union([.. episodes, new Outage(restart.From, restart.Until)]);
        }

        return episodes;
    }
}

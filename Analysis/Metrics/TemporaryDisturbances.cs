using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>The faults and restarts that delay consensus only for a while, so that a real epoch makes the time up.
/// </summary>
internal sealed class TemporaryDisturbances
{
    /// <summary>Blocks that still belong to a disturbance after its end, while backed-off timeouts shrink.</summary>
    public const int SettlingBlocks = 20;

    /// <summary>A fault of this length is a state of the network, not a disturbance.</summary>
    private static readonly SimDuration Lasting = SimDuration.FromSeconds(3_600);

    /// <summary>Disturbances that cover this share of a run are the network's normal state.</summary>
    private readonly double normalShare;

    private readonly bool hasRandomOutages;
    private readonly List<Window> active;

    /// <summary>All disturbances so far, merged where they overlap. Restarts after the second are left out.
    /// </summary>
    private IReadOnlyList<Outage> episodes;

    /// <summary>When each node stopped, if it is expected back and has not entered a view since.</summary>
    private readonly SimTime?[] stoppedAt;

    public TemporaryDisturbances(ObservedCommittee committee, RunSpec spec)
    {
        stoppedAt = new SimTime?[committee.Population];
        hasRandomOutages = spec.Outages is not null;
        ILookup<bool, Window> isLasting = spec.NodeFaults
            .Where(fault => fault.Nodes.Members.ToArray().Any(committee.Contains))
            .Select(fault => fault.During).Concat(spec.LinkFaults.Select(fault => fault.During))
            .ToLookup(during => during.Until - during.From >= Lasting);
        LastingChanges = [.. isLasting[true].SelectMany(one => (SimTime[])[one.From, one.Until])];
        active = [.. isLasting[false]];
        episodes = Outage.Union(active.Select(one => new Outage(one.From, one.Until)));
        int inTurn = active.DistinctBy(one => one.From)
            .Count(one => !active.Exists(other => other.From < one.From && one.From < other.Until));
        normalShare = inTurn >= 3 ? 0.5 : 0.9;
    }

    /// <summary>When lasting faults begin or end. Earlier views say nothing about the network afterwards.</summary>
    public SimTime[] LastingChanges { get; }

    public void Heard(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Ending { Cause: StopCause.Plan or StopCause.Crash or StopCause.Outage })
            stoppedAt[node] ??= at;
    }

    public void Entered(int node, SimTime at)
    {
        if (stoppedAt[node] is not { } since) return;
        active.Add(new Window(since, at));
        if (episodes.Count(one => one.From <= at) < 2) episodes = Outage.Union([.. episodes, new Outage(since, at)]);
        stoppedAt[node] = null;
    }

    /// <summary>Forgets the disturbances that are over by a time, which no later query may precede.</summary>
    public void ForgetUntil(SimTime time) => active.RemoveAll(one => one.Until <= time);

    public bool Overlap(SimTime from, SimTime until)
    {
        foreach (Window one in active)
        {
            if (one.From < until && from < one.Until) return true;
        }

        foreach (SimTime? since in stoppedAt)
        {
            if (since < until) return true;
        }

        return false;
    }

    /// <summary>Whether any has begun by a time, in a network that does not have them all the time.</summary>
    public bool HaveBegun(SimTime at) => !hasRandomOutages && episodes is [var first, ..] && first.From < at;

    /// <summary>Whether so many seconds of some time are disturbed that this is the network's normal state.</summary>
    public bool Fill(double disturbedSeconds, double seconds) => disturbedSeconds >= normalShare * seconds;

    /// <summary>Whether the run has one disturbance, which begins or ends within it. However much of the run that
    /// covers, a longer run would show it to be temporary.</summary>
    public bool IsSingle(SimTime end)
    {
        if (hasRandomOutages || Array.Exists(stoppedAt, since => since is not null)) return false;
        return episodes.Where(one => one.From < end).ToArray() is [var only]
            && (only.From > SimTime.Zero || only.Until < end);
    }
}

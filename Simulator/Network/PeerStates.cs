using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>What all gossip topics share: which nodes are online, their heartbeats, and the faults in force.</summary>
/// <remarks>
/// Time is divided into periods at each instant at which a link fault or a node's pause begins or ends.
/// </remarks>
internal sealed class PeerStates
{
    private readonly long heartbeatNanoseconds;
    private readonly ActiveLinkFaults linkFaults;
    private readonly NodeFault[] pauses;
    private readonly SimTime[] boundaries;
    private readonly long[] heartbeatPhases;
    private readonly bool[] isOnline;
    private readonly SimTime[] resumesAt;
    private int nextBoundary;
    private SimTime periodStart;

    public PeerStates(GossipSpec spec, ulong[] keys, KeyedRandom random,
        ActiveLinkFaults linkFaults, IReadOnlyList<NodeFault> faults)
    {
        (Keys, this.linkFaults, heartbeatNanoseconds) = (keys, linkFaults, spec.Heartbeat.Nanoseconds);
        KeyedRandom.Purpose phase = random.For("gossip heartbeat");
        heartbeatPhases = Array.ConvertAll(keys, key => KeyedRandom.Below(phase.Draw(key), heartbeatNanoseconds));
        isOnline = new bool[keys.Length];
        resumesAt = new SimTime[keys.Length];
        pauses = [.. faults.Where(fault => fault.Effect.IsFrozen)];
        IEnumerable<Window> windows = linkFaults.Windows.Concat(pauses.Select(pause => pause.During));
        IEnumerable<SimTime> edges = windows.SelectMany(window => (SimTime[])[window.From, window.Until]);
        boundaries = [.. edges.Append(SimTime.Never).Distinct().OrderBy(at => at.Nanoseconds)];
    }

    /// <summary>The stable key of each node.</summary>
    public ulong[] Keys { get; }

    public SimTime PeriodStart => periodStart;

    public SimTime PeriodEnd => boundaries[nextBoundary];

    /// <summary>
    /// Whether a fault in the current period affects each message at random, so that routes cannot be cached.
    /// </summary>
    public bool HasRandomFaults { get; private set; }

    public bool HasCuts { get; private set; }

    /// <summary>Whether any node is paused in this period.</summary>
    public bool HasPauses { get; private set; }

    public bool IsOnline(int node) => isOnline[node];

    public void SetOnline(int node, bool value) => isOnline[node] = value;

    /// <summary>When a paused node resumes; zero for a node that is not paused in this period.</summary>
    public SimTime ResumesAt(int node) => resumesAt[node];

    /// <summary>Whether all messages from one node to another are lost in this period.</summary>
    public bool IsCut(int from, int to) => HasCuts && linkFaults.IsCut(periodStart, from, to);

    /// <summary>Whether at least one direction between two nodes works.</summary>
    public bool AreConnected(int a, int b) => !(IsCut(a, b) && IsCut(b, a));

    /// <summary>Whether at least one direction between two nodes worked at the given time.</summary>
    public bool WereConnected(SimTime at, int a, int b) => !(linkFaults.IsCut(at, a, b) && linkFaults.IsCut(at, b, a));

    /// <summary>A node's first heartbeat after an instant.</summary>
    public SimTime HeartbeatAfter(int node, SimTime at) =>
        new(at.Nanoseconds + heartbeatNanoseconds
            - ((at.Nanoseconds + heartbeatNanoseconds - heartbeatPhases[node]) % heartbeatNanoseconds));

    public void BeginNextPeriod()
    {
        periodStart = boundaries[nextBoundary++];
        HasCuts = linkFaults.HasCuts(periodStart);
        HasRandomFaults = linkFaults.HasRandomDelays(periodStart);
        HasPauses = false;
        Array.Clear(resumesAt);
        foreach (NodeFault pause in pauses)
        {
            if (!pause.During.Contains(periodStart)) continue;
            HasPauses = true;
            foreach (int node in pause.Nodes.Members)
                resumesAt[node] = SimTime.Max(resumesAt[node], pause.During.Until);
        }
    }
}

using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Divides one role's nodes into the waves of an upgrade study, and estimates the time that a wave
/// needs.</summary>
/// <remarks>Optional canaries go first. Each wave then brings the upgraded nodes to a cumulative share. If a wave has
/// more nodes than may be offline at once, they restart in batches. A pause, the soak time, follows, and possibly a
/// gate that checks the results.</remarks>
internal sealed class RoleWaves
{
    private const long Everything = StudyFormat.Everything;
    private const long DefaultMaxOffline = Everything / 4;

    /// <summary>The time allowed for a restarted node to learn how far behind it is.</summary>
    public static readonly SimDuration Synchronization = SimDuration.FromSeconds(10);

    /// <summary>The time allowed for the seal of a block that a node has just executed.</summary>
    private static readonly SimDuration Sealing = SimDuration.FromSeconds(10);

    private readonly StudyRollout rollout;
    private readonly long limit, heaviest, total;

    /// <param name="isInWaves">Whether any strategy upgrades the role in waves; otherwise no rollout waits for its
    /// nodes to catch up.</param>
    public RoleWaves(Role role, StudyRollout rollout, StudyNetwork network, bool isInWaves)
    {
        this.rollout = rollout;
        bool loadsState = role == Role.Execution && network.LoadsAtStart;
        // Runs stored by old releases were planned with the wait even for a role without waves.
        WaitsForCatchUp = (rollout.WaitsForCatchUp || (loadsState && rollout.LeavesTimeToLoad))
            && (isInWaves || OldPlanning.WaitsOnlyForStarts);
        NodeSpec[] nodes = network.Upgraded(role);
        (Role, Count) = (role, nodes.Length);
        Canaries = rollout.Canary?.Among(Count) ?? 0;
        int[] until = [.. rollout.Due.Select(due =>
            new Wave.Share(due, default).Until(new WaveProgress(role, 0, Count, due)))];
        int Before(int wave) => wave == 0 ? 0 : until[wave - 1];
        Sizes = [.. until.Select((last, wave) => int.Max(0, last - int.Max(Canaries, Before(wave))))];
        Used = [.. Enumerable.Range(0, until.Length).Where(wave => Sizes[wave] > 0)];
        int largest = int.Max(until.Select((last, wave) => last - Before(wave)).Max(), Canaries);

        // Convert 'max-offline': in a study it is a share of the initial members' weight, but in a rollout the total
        // weight also includes joining nodes.
        heaviest = nodes.Max(node => (long)node.Weight);
        long allowed = (long)((Int128)nodes.Sum(node => (long)node.Weight) * (rollout.MaxOffline ?? DefaultMaxOffline)
            / Everything);
        limit = long.Max(allowed, heaviest);
        total = network.Nodes.Where(node => node.Role == role).Sum(node => (long)node.Weight);
        long atOnce = limit / heaviest;
        // Late nodes, and those that are slow to catch up, can overlap whatever their waves.
        int max = rollout.Late is not null || WaitsForCatchUp ? Count : largest;
        Limit = atOnce < max ? LimitFor(1) : null;
        IsRaised = allowed < heaviest;
        (Batches, AllBatches) = ((int)((largest + atOnce - 1) / atOnce), (int)((Count + atOnce - 1) / atOnce));

        SimDuration offline = network.Downtime + (role == Role.Execution ? network.LoadState : SimDuration.Zero);
        SimDuration caughtUp = CaughtUp(offline, Replay(offline, BusyPerView(network), network.TargetView));
        Turn = WaitsForCatchUp ? caughtUp : network.Downtime;
        if (role == Role.Execution && rollout.Gate == RolloutGate.OwnResult)
            Comparison = SimDuration.Max(SimDuration.Zero, caughtUp + Sealing - Turn - rollout.Soak);
    }

    public Role Role { get; }

    /// <summary>Whether the rollout waits until a restarted node has caught up, and not only until it has
    /// started.</summary>
    public bool WaitsForCatchUp { get; }

    /// <summary>How many nodes the waves upgrade.</summary>
    public int Count { get; }

    /// <summary>How many nodes get the image before the waves.</summary>
    public int Canaries { get; }

    /// <summary>How many nodes each wave has, other than canaries.</summary>
    public IReadOnlyList<int> Sizes { get; }

    /// <summary>The indexes of the waves that have nodes other than canaries.</summary>
    public IReadOnlyList<int> Used { get; }

    /// <summary>Sequential restart batches in the largest wave.</summary>
    public int Batches { get; }

    /// <summary>Sequential restart batches for all nodes of the role.</summary>
    public int AllBatches { get; }

    /// <summary>The value of <c>max-offline</c>; null if no wave can reach it.</summary>
    public long? Limit { get; }

    /// <summary>Whether the study's offline limit was less than one node, and so was raised to one.</summary>
    public bool IsRaised { get; }

    /// <summary>The time allowed for one batch of restarts.</summary>
    public SimDuration Turn { get; }

    /// <summary>How long after its soak time a wave may wait for the comparison of a node's own result.</summary>
    public SimDuration Comparison { get; }

    /// <summary>The time that the largest wave needs, without its soak time.</summary>
    public SimDuration MinSlot => Turn.Times(Batches) + Comparison;

    /// <summary>The role's gate: only execution nodes have results to compare.</summary>
    public RolloutGate? Gate =>
        rollout.Gate == RolloutGate.OwnResult && Role != Role.Execution ? RolloutGate.Shared : rollout.Gate;

    /// <summary>The value of <c>max-offline</c> in millionths, raised if necessary so that this many nodes may be
    /// offline together.</summary>
    public long LimitFor(int nodes)
    {
        Int128 offlineWeight = Int128.Max(limit, (Int128)heaviest * nodes);
        return (long)Int128.Min(Everything, (offlineWeight * Everything + total - 1) / total);
    }

    /// <summary>The time allowed for the blocks that a node missed while it was offline or loading: a quarter of that
    /// time, or more if execution has little slack.</summary>
    /// <remarks>A node that is busy for a share u of the time needs u / (1 - u) of its time offline. That gets a margin
    /// of 10%, and u counts as at most 80%.</remarks>
    public static SimDuration Replay(SimDuration offline, SimDuration busyPerView, SimDuration view)
    {
        SimDuration quarter = offline.Times(5, 4) - offline, busy = SimDuration.Min(busyPerView, view.Times(4, 5));
        return SimDuration.Max(quarter, offline.Times(busy.Nanoseconds, (view - busy).Nanoseconds).Times(11, 10));
    }

    /// <summary>The time allowed from a node's stop until it has caught up.</summary>
    public static SimDuration CaughtUp(SimDuration offline, SimDuration replay) =>
        StudySchedule.Seconds(offline + replay + Synchronization);

    /// <summary>The execution time per view, which slows a node's catching up. It counts as zero unless nodes load
    /// their state at a start, go one by one, or have a soak time or a comparison of results.</summary>
    private SimDuration BusyPerView(StudyNetwork network)
    {
        bool isExact = rollout.IsOneByOne || rollout.Soak > SimDuration.Zero || rollout.Gate == RolloutGate.OwnResult
            || (network.LoadsAtStart && !OldPlanning.WaitsOnlyForStarts);
        return Role == Role.Execution && isExact ? network.ExecutionPerView : SimDuration.Zero;
    }
}

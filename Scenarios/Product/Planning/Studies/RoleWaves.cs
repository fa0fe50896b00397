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
    private const long Million = StudyFormat.OneInMillionths;

    /// <summary>The time allowed for a restarted node to learn how far behind it is.</summary>
    public static readonly SimDuration SynchronizationTime = SimDuration.FromSeconds(10);

    /// <summary>The time allowed for the seal of a block that a node has just executed.</summary>
    private static readonly SimDuration SealingTime = SimDuration.FromSeconds(10);

    private readonly StudyRollout rollout;
    private readonly long maxOfflineWeight, heaviestNodeWeight, totalWeight;

    /// <param name="isInWaves">Whether any strategy upgrades the role in waves; otherwise no rollout waits for its
    /// nodes to catch up.</param>
    public RoleWaves(Role role, StudyRollout rollout, StudyNetwork network, bool isInWaves)
    {
        this.rollout = rollout;
        bool loadsState = role == Role.Execution && network.LoadsAtStart;
        // Runs stored by old releases were planned with the wait even for a role without waves.
        WaitsForCatchUp = (rollout.WaitsForCatchUp || (loadsState && rollout.LeavesTimeToLoad))
            && (isInWaves || OldPlanning.WaitsOnlyForStarts);
        NodeSpec[] nodes = network.NodesToUpgrade(role);
        (Role, Count) = (role, nodes.Length);
        Canaries = rollout.Canary?.CountAmong(Count) ?? 0;
        int[] upgradedAfterWave = [.. rollout.CumulativeShares.Select(cumulativeShare =>
            new Wave.Share(cumulativeShare, default).Until(new WaveProgress(role, 0, Count, cumulativeShare)))];
        int UpgradedBefore(int wave) => wave == 0 ? 0 : upgradedAfterWave[wave - 1];
        Sizes = [.. upgradedAfterWave
            .Select((upgraded, wave) => int.Max(0, upgraded - int.Max(Canaries, UpgradedBefore(wave))))];
        NonEmptyWaves = [.. Enumerable.Range(0, upgradedAfterWave.Length).Where(wave => Sizes[wave] > 0)];
        int largestWave =
            int.Max(upgradedAfterWave.Select((upgraded, wave) => upgraded - UpgradedBefore(wave)).Max(), Canaries);

        // Convert 'max-offline': in a study it is a share of the initial members' weight, but in a rollout the total
        // weight also includes joining nodes.
        heaviestNodeWeight = nodes.Max(node => (long)node.Weight);
        long allowedWeight = (long)((Int128)nodes.Sum(node => (long)node.Weight) * rollout.OfflineShare / Million);
        maxOfflineWeight = long.Max(allowedWeight, heaviestNodeWeight);
        totalWeight = network.Nodes.Where(node => node.Role == role).Sum(node => (long)node.Weight);
        long maxNodesOffline = maxOfflineWeight / heaviestNodeWeight;
        // Late nodes, and those that are slow to catch up, can overlap whatever their waves.
        LimitOnAllNodes = maxNodesOffline < Count ? MaxOfflineFor(1) : null;
        bool canReachLimit = rollout.Late is not null || WaitsForCatchUp || maxNodesOffline < largestWave;
        MaxOfflinePerMillion = canReachLimit ? LimitOnAllNodes : null;
        IsLimitRaised = allowedWeight < heaviestNodeWeight;
        (Batches, AllBatches) = ((int)((largestWave + maxNodesOffline - 1) / maxNodesOffline),
            (int)((Count + maxNodesOffline - 1) / maxNodesOffline));

        SimDuration offline = network.Downtime + (role == Role.Execution ? network.LoadStateTime : SimDuration.Zero);
        SimDuration caughtUp =
            TimeUntilCaughtUp(offline, ReplayTime(offline, BusyPerView(network), network.TargetView));
        BatchTime = WaitsForCatchUp ? caughtUp : network.Downtime;
        if (role == Role.Execution && rollout.Gate == RolloutGate.OwnResult)
            ComparisonWait = SimDuration.Max(SimDuration.Zero, caughtUp + SealingTime - BatchTime - rollout.Soak);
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
    public IReadOnlyList<int> NonEmptyWaves { get; }

    /// <summary>Sequential restart batches in the largest wave.</summary>
    public int Batches { get; }

    /// <summary>Sequential restart batches for all nodes of the role.</summary>
    public int AllBatches { get; }

    /// <summary>The value of <c>max-offline</c>; null if no wave can reach it.</summary>
    public long? MaxOfflinePerMillion { get; }

    /// <summary>The same if the nodes of all waves can be offline together; null if they may.</summary>
    public long? LimitOnAllNodes { get; }

    /// <summary>Whether the study's offline limit was less than one node, and so was raised to one.</summary>
    public bool IsLimitRaised { get; }

    /// <summary>The time allowed for one batch of restarts.</summary>
    public SimDuration BatchTime { get; }

    /// <summary>How long after its soak time a wave may wait for the comparison of a node's own result.</summary>
    public SimDuration ComparisonWait { get; }

    /// <summary>The time that the largest wave needs, without its soak time.</summary>
    public SimDuration MinWaveTime => BatchTime.Times(Batches) + ComparisonWait;

    /// <summary>The role's gate: only execution nodes have results to compare.</summary>
    public RolloutGate? Gate =>
        rollout.Gate == RolloutGate.OwnResult && Role != Role.Execution ? RolloutGate.Shared : rollout.Gate;

    /// <summary>The value of <c>max-offline</c> in millionths, raised if necessary so that this many nodes may be
    /// offline together.</summary>
    public long MaxOfflineFor(int nodes)
    {
        Int128 offlineWeight = Int128.Max(maxOfflineWeight, (Int128)heaviestNodeWeight * nodes);
        return (long)Int128.Min(Million, (offlineWeight * Million + totalWeight - 1) / totalWeight);
    }

    /// <summary>The time allowed for the blocks that a node missed while it was offline or loading: a quarter of that
    /// time, or more if execution has little slack.</summary>
    /// <remarks>A node that is busy for a share u of the time needs u / (1 - u) of its time offline. That gets a margin
    /// of 10%, and u counts as at most 80%.</remarks>
    public static SimDuration ReplayTime(SimDuration offline, SimDuration busyPerView, SimDuration view)
    {
        SimDuration quarter = offline.Times(5, 4) - offline, busy = SimDuration.Min(busyPerView, view.Times(4, 5));
        return SimDuration.Max(quarter, offline.Times(busy.Nanoseconds, (view - busy).Nanoseconds).Times(11, 10));
    }

    /// <summary>The time allowed from a node's stop until it has caught up.</summary>
    public static SimDuration TimeUntilCaughtUp(SimDuration offline, SimDuration replay) =>
        StudySchedule.RoundUpToSeconds(offline + replay + SynchronizationTime);

    /// <summary>The execution time per view, which slows a node's catching up. It counts as zero unless nodes load
    /// their state at a start, go one by one, or have a soak time or a comparison of results.</summary>
    private SimDuration BusyPerView(StudyNetwork network)
    {
        bool needsExactCatchUp = rollout.IsOneByOne || rollout.Soak > SimDuration.Zero
            || rollout.Gate == RolloutGate.OwnResult
            || (network.LoadsAtStart && !OldPlanning.WaitsOnlyForStarts);
        return Role == Role.Execution && needsExactCatchUp ? network.ExecutionPerView : SimDuration.Zero;
    }
}

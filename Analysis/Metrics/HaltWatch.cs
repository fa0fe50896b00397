using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Oracles;

namespace FlowSim.Analysis.Metrics;

/// <summary>Tells a chain that has stopped from one that takes long.</summary>
/// <remarks>
/// <para>A chain that lives may wait long for its next final block: leaders are away, and timeouts grow. Three things
/// tell that it stopped for good.</para>
/// <para>No view passes, although a quorum that is there leaves a view within about two timeouts; or the nodes that
/// run at the end are no quorum, as they stop again after each start.</para>
/// <para>And if faults without an end leave no quorum that can hear each other, nothing more becomes final, and three
/// timeouts or ten seconds are patience enough.</para>
/// <para>A run that is given as views ends before the last of them only if its chain stands still for good.</para>
/// <para>Or views pass, and none of their blocks becomes final: for that, three leaders in a row must do their part.
/// If a share h of the leaders does, that takes (1 + h + h²) / h³ views on average. A chain that lives waits more
/// than 9.2 times as long once in 10,000 times; h is the weight of the nodes that run. If no block gets votes enough
/// meanwhile, it stopped. If some do, it drew absent leaders: it stands still, and may go on by itself.</para>
/// <para>To users, a chain that lives and waits for a day stands still too, whatever it waits for. So it does if no
/// block became final in the last half of the run, or if no view passed for three minutes, or for the last tenth of a
/// shorter run. Three minutes are three of the longest timeouts that flow-go ships.</para>
/// <para>A run in which no block ever became final measured nothing, so it stands still whatever held it up.</para>
/// <para>All but lost quorums count from the last block that became final, or from the end of the fault or of the
/// planned stop that held it up: a network needs some time to get going. Who ends a run in the middle of a spork is
/// told that nothing was decided since.</para>
/// </remarks>
public sealed class HaltWatch(ObservedCommittee committee, NodeDirectory directory)
{
    private const double WaitsOfTheUnlucky = 9.2;
    private const double Timeouts = 3;
    private const double LongestViewSeconds = 180;

    /// <summary>Views after which a chain has its first final block, unless something is wrong.</summary>
    private const double FirstViews = 4;

    /// <summary>Votes that were sent before the quorum was lost have arrived after this time.</summary>
    private const double OnTheWaySeconds = 10;

    private readonly bool[] isDown = new bool[committee.Population];
    private readonly bool[] isAwaited = new bool[committee.Population];

    /// <summary>When each node last exited over an execution fork; null if it never did, or has been repaired.
    /// </summary>
    private readonly SimTime?[] forkedAt = new SimTime?[committee.Population];

    private View finalized = directory.Root.View;
    private View certified = directory.Root.View;
    private SimTime finalizedAt;
    private SimTime enteredAt;
    private SimTime backAt;
    private SimDuration timeout = directory.Spec.Parameters.Pacemaker.MinTimeout;

    /// <summary>The newest view that any node entered.</summary>
    public View Entered { get; private set; } = directory.FirstView;

    /// <summary>The longest stall of finalization that ended.</summary>
    internal SimDuration LongestStall { get; private set; }

    /// <summary>Whether a run that is given as views ended before the last of them, as nothing more would come.
    /// </summary>
    public bool IsGivenUp => directory.Spec.Stop.Time == SimTime.Never && Entered < directory.Spec.Stop.View;

    /// <summary>A block became final at some node.</summary>
    public void Finalized(View view, SimTime at)
    {
        if (view <= finalized) return;
        LongestStall = SimDuration.Max(LongestStall, at - finalizedAt);
        (finalized, finalizedAt) = (view, at);
    }

    /// <summary>A node entered a view.</summary>
    /// <remarks>Timeouts differ from node to node, as some counted more failures; the longest holds the chain up.
    /// </remarks>
    public void Enter(Notice.EnteredView view, SimTime at)
    {
        if (!view.ByTc && view.View > certified) certified = view.View;
        if (view.View == Entered) timeout = SimDuration.Max(timeout, view.Timeout);
        if (view.View > Entered) (Entered, enteredAt, timeout) = (view.View, at, view.Timeout);
    }

    /// <summary>A node's process begins or ends, or will not begin.</summary>
    public void Heard(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Ending { Cause: StopCause.Plan }:
                isAwaited[node] = true;
                break;
            case Notice.Stopped:
                isDown[node] = true;
                break;
            case Notice.ExecutionFork:
                forkedAt[node] = at;
                break;
            case Notice.RefusedToStart:
                isAwaited[node] = false;
                break;
            case Notice.Started:
                if (isAwaited[node]) backAt = at;
                isDown[node] = isAwaited[node] = false;
                // Unless it was repaired, it reports the fork again.
                if (forkedAt[node] < finalizedAt) forkedAt[node] = null;
                break;
        }
    }

    /// <summary>Since when no block became final, if the chain has stopped or stands still; otherwise null.</summary>
    public Halt? At(SimTime end)
    {
        var stopped = new Halt(finalizedAt, null);
        if (IsGivenUp) return stopped;
        CommittedEpoch epoch = directory.Epochs.Of(Entered) ?? directory.Epochs.Newest;
        // These nodes exit again at every start, so waiting cannot help.
        if (Share(epoch.Committee, node => forkedAt[node] is null || (!isDown[node] && forkedAt[node] < finalizedAt))
            * epoch.Committee.TotalWeight < epoch.Committee.WeightToCertify - 0.5) return stopped;
        SimDuration soon = directory.Spec.Parameters.Pacemaker.MinTimeout;
        if (HasLostQuorum(epoch.Committee, end))
            return (end - finalizedAt).TotalSeconds > Math.Min(Timeouts * soon.TotalSeconds, OnTheWaySeconds)
                ? stopped
                : null;
        double first = Math.Max(OnTheWaySeconds, FirstViews * epoch.Timing.TargetViewTimeSeconds);
        if (finalized == directory.Root.View && (end - SimTime.Zero).TotalSeconds > first)
            return new Halt(finalizedAt, timeout);
        double present = Share(epoch.Committee, node => !isDown[node]);
        var patience = SimDuration.FromSeconds((long)Math.Ceiling(MostViews(1) * epoch.Timing.TargetViewTimeSeconds));
        SimTime from = SimTime.Max(SimTime.Max(finalizedAt, backAt), HeldUpUntil(finalizedAt + patience, end));
        if (end - from <= patience) return null;
        double inView = (end - SimTime.Max(from, enteredAt)).TotalSeconds;
        bool isInVain = Entered.Value > finalized.Value + MostViews(present);
        // The second view after the last final block was certified for that one to become final.
        if (present * epoch.Committee.TotalWeight < epoch.Committee.WeightToCertify
            || inView > Timeouts * timeout.TotalSeconds || (isInVain && certified.Value <= finalized.Value + 3))
            return stopped;
        double run = (end - SimTime.Zero).TotalSeconds;
        bool standsStill = isInVain || inView > Math.Min(LongestViewSeconds, run / 10)
            || (end - finalizedAt).TotalSeconds > run / 2;
        return standsStill ? new Halt(finalizedAt, timeout) : null;
    }

    /// <summary>Views that a chain may need for its next final block if this share of its leaders is there.</summary>
    private static double MostViews(double present) =>
        WaitsOfTheUnlucky * (1 + present + present * present) / (present * present * present);

    private static double Share(Committee of, Predicate<int> counts)
    {
        ulong weight = 0;
        for (int member = 0; member < of.Size; member++)
        {
            if (counts(of.Members[member].Index)) weight += of.WeightOf(member);
        }

        return weight / (double)of.TotalWeight;
    }

    private bool HasLostQuorum(Committee of, SimTime end)
    {
        bool IsForGood(Window during) => during.Until == SimTime.Never && during.From < end;
        (int, ulong)[] members = [.. Enumerable.Range(0, of.Size).Select(i => (of.Members[i].Index, of.WeightOf(i)))];
        return Reach.Most(members, [.. directory.Spec.NodeFaults.Where(fault => IsForGood(fault.During))],
            [.. directory.Spec.LinkFaults.Where(fault => IsForGood(fault.During))]) < of.WeightToCertify;
    }

    /// <summary>The end of the last fault that is over, had begun by some time, and can keep votes away.</summary>
    private SimTime HeldUpUntil(SimTime begun, SimTime end)
    {
        IEnumerable<Window> faults =
        [
            .. directory.Spec.LinkFaults.Where(fault => fault.MayLose).Select(fault => fault.During),
            .. directory.Spec.NodeFaults.Where(fault => fault.Effect.KeepsAway).Select(fault => fault.During),
        ];
        return faults.Where(during => during.From <= begun && during.Until <= end)
            .Select(during => during.Until).Append(SimTime.Zero).Max();
    }
}

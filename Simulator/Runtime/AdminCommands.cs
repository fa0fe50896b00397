using FlowSim.Clusters;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Carries out a run's live changes, the settings that operators send to running nodes with flow-go's admin
/// command set-config. Reports those that a node misses, refuses or loses.</summary>
/// <remarks>Only the effects of a change enter the digest. So one that alters nothing leaves the run as it is.
/// </remarks>
internal sealed class AdminCommands(RunSpec spec, ProcessTable processTable, RunObservers observers)
{
    private readonly NodeSettings settings = new(spec);
    private readonly LiveConfig?[] configs = new LiveConfig?[spec.Nodes.Count];

    /// <summary>The latest change of each setting that a node got, until it restarts.</summary>
    private readonly List<Notice.ConfigSet>[] applied = [.. spec.Nodes.Select(_ => new List<Notice.ConfigSet>())];

    /// <summary>Whether a node has stopped since it got those changes.</summary>
    private readonly bool[] hasStopped = new bool[spec.Nodes.Count];

    /// <summary>The live values of a node's current process, or of its next one if it is down.</summary>
    public LiveConfig ConfigOf(int node) => configs[node] ??= new LiveConfig();

    /// <summary>Applies the changes at time zero before any node starts, and schedules the others.</summary>
    public void Begin(EventScheduler scheduler)
    {
        for (int change = 0; change < spec.LiveChanges.Count; change++)
        {
            foreach ((int node, SimTime at) in ArrivalTimesOf(spec.LiveChanges[change]))
            {
                if (at == SimTime.Zero) Send(at, node, change);
                else scheduler.Push(at, EventClass.Order, node, from: -1, new NodeCommand.SetConfig(change));
            }
        }
    }

    public void Send(SimTime now, int node, int change)
    {
        IReadOnlyList<LiveValue> values = spec.LiveChanges[change].Values;
        foreach (LiveValue value in values)
        {
            Notice.ConfigSet set = new(change, value, OutcomeOf(now, node, value, values));
            if (set.Outcome is ConfigOutcome.Applied) Apply(now, node, set);
            observers.ReportToProbes(new TraceEvent(now, new NodeId(node), set));
        }
    }

    public void OnStopped(SimTime now, int node)
    {
        (configs[node], hasStopped[node]) = (null, true);
        settings.On(node, new Notice.Stopped(), now);
    }

    /// <summary>Reports the changes that a restart has undone: those whose value the node's flags do not give
    /// it.</summary>
    public void OnStarted(SimTime now, int node, int image)
    {
        settings.On(node, new Notice.Runs(image, default), now);
        if (!hasStopped[node]) return;
        foreach (Notice.ConfigSet set in applied[node].Where(set => !settings.IsInEffect(node, set.Value)))
            observers
                .ReportToProbes(new TraceEvent(now, new NodeId(node), set with { Outcome = ConfigOutcome.Undone }));
        applied[node].Clear();
    }

    /// <summary>When each node gets a change: at equal intervals, in an order that the seed draws.</summary>
    private IEnumerable<(int Node, SimTime At)> ArrivalTimesOf(LiveChange change)
    {
        KeyedRandom.Purpose order = new KeyedRandom(spec.Seed).For("turn in a live change");
        int[] nodes = change.Nodes.Members.ToArray();
        return nodes.OrderBy(node => order.Draw(Mix64.OfText(spec.Nodes[node].Name)))
            .Select((node, turn) => (node, change.At + change.Over.Times(turn, Math.Max(1, nodes.Length - 1))));
    }

    /// <param name="allValues">All values of the change. Operators send them in an order that the node accepts.</param>
    private ConfigOutcome OutcomeOf(SimTime now, int node, LiveValue value, IReadOnlyList<LiveValue> allValues)
    {
        if (!IsReachable(now, node)) return ConfigOutcome.Missed;
        if (value.Setting is not (LiveSetting.MinSealingLag or LiveSetting.MaxSealingLag)) return ConfigOutcome.Applied;
        SealingThrottle resulting = allValues.Aggregate(settings.ThrottleOf(node),
            (throttle, liveValue) => throttle.With(liveValue));
        return resulting.MinLag > resulting.MaxLag ? ConfigOutcome.Refused : ConfigOutcome.Applied;
    }

    /// <summary>Whether a node takes admin commands: it is up and, if it is joining, has its snapshot.</summary>
    private bool IsReachable(SimTime now, int node) => now == SimTime.Zero
        ? !ProcessScheduler.IsHeldDown(node, now, spec.NodeFaults)
        : processTable.IsUp(node) && processTable.ChainOf(node) is not null;

    private void Apply(SimTime now, int node, Notice.ConfigSet set)
    {
        ConfigOf(node).Set(set.Value);
        settings.On(node, set, now);
        applied[node].RemoveAll(earlier => earlier.Value.Setting == set.Value.Setting);
        applied[node].Add(set);
    }
}

using System.Diagnostics;
using FlowSim.Access;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>The workload generator: schedules client calls one at a time, and the transactions that governance sends
/// from the service account.</summary>
/// <remarks>A call's time, node and content are drawn by its number, so two parameter sets get the same
/// workload. Each period of the load numbers its own calls, so a step's rate changes no call outside it.</remarks>
internal sealed class Arrivals
{
    private const long Million = 1_000_000;

    /// <summary>Size and computation limit of a service-account transaction: the client defaults.</summary>
    private const long GovernanceBytes = 1_000;
    private const long GovernanceGas = 1_000;

    // Tags that keep the random draws for one client call apart.
    private const ulong GapDraw = 0, IdDraw = 1, ScriptDraw = 2, BytesDraw = 3, GasDraw = 4, NodeDraw = 5;

    private const long NanosecondsPerThousandSeconds = 1_000 * SimDuration.NanosecondsPerSecond;

    /// <summary>How long the service account waits for an access node's answer.</summary>
    private static readonly SimDuration Timeout = SimDuration.FromSeconds(1);

    private readonly EventScheduler scheduler;
    private readonly Workload workload;
    private readonly int[] accessNodes;
    private readonly KeyedRandom random;
    private readonly Queue<LoadStep> periods;
    private readonly Queue<(SimTime Since, int Node, ClientCall Call)> waitingClients = new();
    private readonly List<GovernanceAct> governance;
    private readonly KeyedRandom.Purpose governanceDraws;
    private bool holdsAnnouncements;
    private ulong governanceSent;
    private ClientCall? newestCall;
    private long callsInPeriod;
    private SimTime lastCallAt, periodEnd;
    private Quantiles? gapDistribution;
    private KeyedRandom.Purpose clientDraws;

    public Arrivals(EventScheduler scheduler, Workload? workload, IReadOnlyList<NodeSpec> population,
        KeyedRandom random, IReadOnlyList<GovernanceAct>? governance = null)
    {
        this.scheduler = scheduler;
        this.workload = workload ?? new Workload { CallsPerThousandSeconds = 0 };
        this.random = random;
        var access = new List<int>();
        for (int i = 0; i < population.Count; i++)
        {
            if (population[i] is { Role: Role.Access, FirstEpoch: 0 }) access.Add(i);
        }

        accessNodes = [.. access];
        periods = new(this.workload.Periods().Where(period => period.CallsPerThousandSeconds > 0));
        governance ??= [];
        this.governance = [.. governance.Where(act => !act.AwaitsRollouts)];
        AfterRollouts = [.. governance.Where(act => act.AwaitsRollouts)];
        governanceDraws = random.For("governance");
    }

    /// <summary>The transactions that wait for <see cref="Release"/>.</summary>
    public IReadOnlyList<GovernanceAct> AfterRollouts { get; }

    /// <summary>Schedules governance's transactions, and the first client call.</summary>
    /// <param name="holdsAnnouncement">Whether boundaries and activations wait for <see cref="Announce"/>.</param>
    public void Begin(bool holdsAnnouncement = false)
    {
        holdsAnnouncements = holdsAnnouncement;
        SendGovernance([.. governance.Where(act => !IsHeld(act))]);
        if (accessNodes.Length > 0) BeginNextPeriod();
    }

    /// <summary>The service account sends the planned boundaries and activations now.</summary>
    public void Announce(SimTime now)
    {
        holdsAnnouncements = false;
        SendGovernance([.. governance.Where(IsAnnouncement).Select(act => act with { At = now })]);
    }

    /// <summary>The service account sends a transaction that has waited for the rollouts.</summary>
    public void Release(SimTime now, GovernanceAct act)
    {
        governance.Add(act with { At = now });
        SendGovernance([governance[^1]]);
    }

    private static bool IsAnnouncement(GovernanceAct act) =>
        act.Call is ContractCall.SetBoundary or ContractCall.Emit { Event: ServiceEvent.Activation };

    private bool IsHeld(GovernanceAct act) => holdsAnnouncements && IsAnnouncement(act);

    private void BeginNextPeriod()
    {
        if (!periods.TryDequeue(out LoadStep? period)) return;
        (lastCallAt, periodEnd) = period.During;
        (callsInPeriod, gapDistribution) = (0, GapDistributionFor(period.CallsPerThousandSeconds));
        clientDraws = random.For(lastCallAt == workload.From ? "clients"
            : FormattableString.Invariant($"clients {lastCallAt.Nanoseconds}"));
        ScheduleNextCall();
    }

    private SimDuration GapBefore(ulong number)
    {
        if (workload.Shape == ArrivalShape.Bursts && number % (ulong)workload.BurstSize != 0) return SimDuration.Zero;
        long drawn = gapDistribution!.Value(clientDraws.Draw(number, GapDraw));
        // After a whole gap, each period of evenly spaced calls would have one too few.
        bool followsChange = number == 0 && lastCallAt != workload.From;
        return new SimDuration(followsChange && workload.Shape == ArrivalShape.Constant ? drawn / 2 : drawn);
    }

    private void ScheduleNextCall()
    {
        ulong number = (ulong)callsInPeriod++;
        lastCallAt += GapBefore(number);
        if (lastCallAt >= periodEnd)
        {
            BeginNextPeriod();
            return;
        }

        ulong id = clientDraws.Draw(number, IdDraw);
        bool isScript = KeyedRandom.Below(clientDraws.Draw(number, ScriptDraw), Million) < workload.ScriptsPerMillion;
        long bytes = workload.Bytes.Value(clientDraws.Draw(number, BytesDraw));
        var call = new ClientCall(id, isScript, bytes, workload.Gas.Value(clientDraws.Draw(number, GasDraw)));
        int node = accessNodes[KeyedRandom.Below(clientDraws.Draw(number, NodeDraw), accessNodes.Length)];
        newestCall = call;
        scheduler.Push(lastCallAt, EventClass.Call, node, node, call);
    }

    /// <summary>Schedules the next client call when the most recently generated one arrives.</summary>
    public void OnCallArrived(ClientCall call)
    {
        if (ReferenceEquals(call, newestCall)) ScheduleNextCall();
    }

    /// <summary>A call reached an offline node: a client waits for it, the service account tries the next
    /// node.</summary>
    public void OnNodeOffline(SimTime now, int node, ClientCall call)
    {
        if (call.Contract is null)
        {
            waitingClients.Enqueue((now, node, call));
            return;
        }

        int next = accessNodes[(Array.IndexOf(accessNodes, node) + 1) % accessNodes.Length];
        scheduler.Push(now + Timeout, EventClass.Call, next, next, call);
    }

    /// <summary>A node has started: its waiting clients retry.</summary>
    public void OnNodeStarted(SimTime now, int node)
    {
        for (int left = waitingClients.Count; left > 0; left--)
        {
            (SimTime since, int awaitedNode, ClientCall call) = waitingClients.Dequeue();
            if (call.HasTimedOut(since, now)) continue;
            if (awaitedNode == node) scheduler.Push(now, EventClass.Call, node, node, call);
            else waitingClients.Enqueue((since, awaitedNode, call));
        }
    }

    /// <summary>The service account resends an upgrade's announcement transactions, at the original
    /// intervals.</summary>
    public void AnnounceAgain(SimTime now)
    {
        GovernanceAct[] sent = [.. governance.Where(act => act.At < now && !IsHeld(act)
            && (IsAnnouncement(act) || act.Call is ContractCall.SetFreezePeriod or ContractCall.DeleteBoundary))];
        SendGovernance([.. sent.Select(act => act with { At = now + (act.At - sent.Min(first => first.At)) })]);
    }

    /// <summary>Sends each service-account transaction to a random access node.</summary>
    private void SendGovernance(IReadOnlyList<GovernanceAct> acts)
    {
        foreach (GovernanceAct act in acts)
        {
            ulong number = governanceSent++;
            ulong id = governanceDraws.Draw(number, 0);
            var call = new ClientCall(id, IsScript: false, GovernanceBytes, GovernanceGas, act.Call);
            int node = accessNodes[KeyedRandom.Below(governanceDraws.Draw(number, 1), accessNodes.Length)];
            scheduler.Push(act.At, EventClass.Call, node, node, call);
        }
    }

    private Quantiles GapDistributionFor(long callsPerThousandSeconds)
    {
        long mean = NanosecondsPerThousandSeconds / callsPerThousandSeconds;
        return workload.Shape switch
        {
            ArrivalShape.Constant => Quantiles.Constant(mean),
            ArrivalShape.Poisson => Quantiles.Exponential(mean),
            ArrivalShape.Bursts => Quantiles.Exponential(mean * workload.BurstSize),
            _ => throw new UnreachableException(),
        };
    }
}
